// Stands in the cluster for everybody outside of it: a process on the control
// plane's machine that sends their requests. It holds back what it hears until
// `release`, so that no client learns of a write that the disk lacks.

import type { Effect } from '@clusterwright/engine';
import type { Input, Millis, Outcome } from '../../engine/entry/client.ts';
import type { Kernel } from '../../engine/entry/serving.ts';

/** Hears one request. Only a stream that was opened gets more than `answer`. */
export interface Listener {
  answer(outcome: Outcome): void;
  push?(items: readonly unknown[]): void;
  closed?(): void;
}

export interface CallOptions {
  /** Server that is asked; by default the API server. */
  readonly to?: 'api' | 'store';
  /** Limit in the cluster's time; by default a minute. */
  readonly timeoutMs?: Millis;
}

/** Sender of all requests, as the journal names it. */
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
  /** Calls and closes that the kernel has not been given yet. */
  #effects: Effect[] = [];
  /** Inputs that no listener has been told yet. */
  #heard: Input[] = [];
  #nextId = 1;
  #isOver = false;

  /** `wake` asks whoever runs the kernel to call `enter` soon. */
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

  /** Sends a request. Its promise never rejects. */
  call(request: unknown, options: CallOptions = {}): Promise<Outcome> {
    return new Promise((answer) => {
      this.#send(request, false, options, { answer });
    });
  }

  /** Opens a stream, and returns what closes it. */
  open(request: unknown, listener: Required<Listener>): () => void {
    const id = this.#send(request, true, {}, listener);
    return () => {
      if (!this.#listeners.delete(id)) return;
      this.#effects.push({ kind: 'close', id });
      this.#wake();
    };
  }

  /** Hands the kernel all that waits. The kernel has to stand still. */
  enter(): void {
    if (this.#effects.length === 0) return;
    const kernel = this.#kernel;
    void kernel.deliver(kernel.instance(NAME), { kind: 'timer', id: 0 }, -1);
  }

  get hasHeard(): boolean {
    return this.#heard.length > 0;
  }

  /** Tells the listeners what has come for them. */
  release(): void {
    const heard = this.#heard;
    this.#heard = [];
    for (const input of heard) this.#tell(input);
  }

  /** Refuses what is under way and all that comes later. */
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
