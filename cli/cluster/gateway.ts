// Connects external clients to the simulated cluster. The gateway is a
// simulated process on the control plane node that sends requests on their
// behalf. It buffers responses until `release` is called, so that no client
// sees a write before it is on disk.

import type { Effect } from '@clusterwright/engine';
import type { Input, Millis, Outcome } from '../../engine/entry/api-client.ts';
import type { Kernel } from '../../engine/entry/served-cluster.ts';

/** Receives the response to a request. Only streams get `push` and `closed`. */
export interface Listener {
  answer(outcome: Outcome): void;
  push?(items: readonly unknown[]): void;
  closed?(): void;
}

export interface CallOptions {
  /** The destination. Defaults to the API server. */
  readonly to?: 'api' | 'store';
  /** The timeout in cluster time. Defaults to one minute. */
  readonly timeoutMs?: Millis;
}

/** The component name under which client requests appear in the simulation's
 *  event log. */
const NAME = 'client';
const TIMEOUT_MS: Millis = 60_000;
const NO_EFFECTS: readonly Effect[] = [];
const STOPPED: Outcome = {
  ok: false, error: { kernel: 'reset', message: 'the server is shutting down' },
};

export class Gateway {
  readonly #kernel: Kernel<object>;
  readonly #wake: () => void;
  readonly #listeners = new Map<number, Listener>();
  /** Calls and stream closes not yet submitted to the simulation kernel. */
  #effects: Effect[] = [];
  /** Responses and events not yet delivered to their listeners. */
  #heard: Input[] = [];
  #nextId = 1;
  #isOver = false;

  /** The gateway calls `wake` when it has queued a request. The simulation loop
   *  should then call `enter` soon. */
  constructor(kernel: Kernel<object>, wake: () => void) {
    this.#kernel = kernel;
    this.#wake = wake;
    kernel.add({
      name: NAME,
      machine: kernel.instance('kube-apiserver').machine.name,
      wiring: { api: 'kube-apiserver', store: 'etcd' },
      realm: () => ({ turn: ({ input }) => this.#turn(input), kill() {} }),
    });
    void kernel.start(NAME);
  }

  /** Sends a request. The promise never rejects. */
  call(request: unknown, options: CallOptions = {}): Promise<Outcome> {
    return new Promise((answer) => {
      this.#send(request, false, options, { answer });
    });
  }

  /** Opens a stream, and returns a function that closes it. */
  open(request: unknown, listener: Required<Listener>): () => void {
    const id = this.#send(request, true, {}, listener);
    return () => {
      if (!this.#listeners.delete(id)) return;
      this.#effects.push({ kind: 'close', id });
      this.#wake();
    };
  }

  /** Submits the queued client requests to the simulation kernel. Call it only
   *  while the simulation is not running. */
  enter(): void {
    if (this.#effects.length === 0) return;
    const kernel = this.#kernel;
    void kernel.deliver(kernel.instance(NAME), { kind: 'timer', id: 0 }, -1);
  }

  get hasHeard(): boolean {
    return this.#heard.length > 0;
  }

  /** Delivers the buffered responses and events to their listeners. */
  release(): void {
    const heard = this.#heard;
    this.#heard = [];
    for (const input of heard) this.#tell(input);
  }

  /** Fails all pending and future requests, and closes open streams. */
  end(): void {
    this.#isOver = true;
    this.#heard = [];
    const listeners = [...this.#listeners.values()];
    this.#listeners.clear();
    for (const listener of listeners) {
      if (listener.closed === undefined) listener.answer(STOPPED);
      else listener.closed();
    }
  }

  #send(
    request: unknown,
    stream: boolean,
    { to = 'api', timeoutMs = TIMEOUT_MS }: CallOptions,
    listener: Listener,
  ): number {
    const id = this.#nextId;
    this.#nextId += 1;
    if (this.#isOver) {
      listener.answer(STOPPED);
      return id;
    }
    this.#listeners.set(id, listener);
    this.#effects.push({ kind: 'call', id, to, request, timeoutMs, stream });
    this.#wake();
    return id;
  }

  #turn(input: Input): readonly Effect[] {
    if (input.kind === 'timer') return this.#effects.splice(0);
    if (input.kind !== 'start') this.#heard.push(input);
    return NO_EFFECTS;
  }

  #tell(input: Input): void {
    if (!('id' in input)) return;
    const listener = this.#listeners.get(input.id);
    if (listener === undefined) return;
    if (input.kind === 'push') return listener.push?.(input.items);
    const goesOn = input.kind === 'reply' && listener.push !== undefined;
    if (!goesOn) this.#listeners.delete(input.id);
    if (input.kind === 'reply') {
      listener.answer({ ok: true, value: input.value });
    } else if (input.kind === 'refusal') {
      listener.answer({ ok: false, error: input.error });
    } else listener.closed?.();
  }
}
