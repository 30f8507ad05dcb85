// A component that takes the place of kube-apiserver in the simulation and
// forwards each request to the real API server.

import type { Effect, RealmEnd, Turn } from '@clusterwright/engine';
import type { Input, Outcome } from '../../../engine/entry/api-client.ts';
import type { Wire } from '../wall-host.ts';

type Served = Extract<Input, { readonly kind: 'serve' }>;

export interface GatewayOptions {
  readonly address: string;
  /** Makes the proxy component emit these effects (responses and watch events)
   *  into the simulation. Resolves once the effects have been submitted. */
  readonly say: (effects: readonly Effect[]) => Promise<void>;
  /** Called when a fire-and-forget request did not reach the server. */
  readonly unsent: (request: unknown) => void;
}

/** The timeout for a request forwarded to the real API server. The kubelet's
 *  own timeouts are shorter. */
const TIMEOUT_MS = 60_000;

export class Gateway {
  readonly #options: GatewayOptions;
  /** In-flight requests and streams, by the kernel's request ID. */
  readonly #calls = new Map<number, AbortController>();
  /** Aborts the in-flight fire-and-forget requests. */
  #sent = new AbortController();
  #sends = 0;
  #wire: Wire | undefined;

  constructor(options: GatewayOptions) {
    this.#options = options;
  }

  /** The number of requests in flight. */
  get underWay(): number {
    return this.#calls.size + this.#sends;
  }

  /** Starts forwarding requests over this connection. */
  open(wire: Wire): void {
    this.#wire = wire;
    this.#sent = new AbortController();
  }

  /** Stops forwarding and aborts all requests in flight. */
  close(): void {
    this.#wire = undefined;
    this.#sent.abort();
    for (const call of this.#calls.values()) call.abort();
    this.#calls.clear();
  }

  realm(): RealmEnd {
    return { turn: ({ input }) => this.#hear(input), kill: () => {} };
  }

  #hear(input: Turn['input']): readonly Effect[] {
    const { address } = this.#options;
    switch (input.kind) {
      case 'start': return [{ kind: 'listen', address }];
      case 'hangup': {
        this.#calls.get(input.id)?.abort();
        this.#calls.delete(input.id);
        return [];
      }
      case 'serve': {
        if (input.from === OUTSIDE) return this.#own(input);
        if (this.#wire === undefined) return [];
        if (input.id === 0) void this.#send(input, this.#wire);
        else void this.#serve(input, this.#wire);
        return [];
      }
      default: return [];
    }
  }

  /** Returns the effects (responses and watch events) that the proxy queued
   *  through `options.say`. They arrive as a request from outside the
   *  simulation, because a component can emit effects only while handling an
   *  input. */
  #own({ id, request }: Served): readonly Effect[] {
    const effects = request as readonly Effect[];
    return [...effects, { kind: 'answer', id, value: null }];
  }

  async #serve({ id, request, stream }: Served, wire: Wire): Promise<void> {
    const call = new AbortController();
    this.#calls.set(id, call);
    const { signal } = call;
    const patience = { timeoutMs: TIMEOUT_MS, signal };
    const say = async (effect: Effect): Promise<void> => {
      if (!signal.aborted) await this.#options.say([effect]);
    };
    if (!stream) {
      const outcome = await wire.call(request, patience);
      await say(answerOf(id, outcome));
    } else {
      let isOpen = false;
      const error = await wire.watch(request, patience, {
        opened(outcome) {
          isOpen = outcome.ok;
          return say(answerOf(id, outcome));
        },
        deliver: (items) => say({ kind: 'push', id, items, mayWait: false }),
      });
      if (isOpen) {
        await say(error === undefined
          ? { kind: 'end', id } : { kind: 'end', id, error });
      }
    }
    this.#calls.delete(id);
  }

  async #send({ request }: Served, wire: Wire): Promise<void> {
    const { signal } = this.#sent;
    this.#sends += 1;
    const outcome = await wire.call(request, { timeoutMs: TIMEOUT_MS, signal });
    this.#sends -= 1;
    // Only a transport error means that the request was lost. Any other error
    // came from the server, which therefore received it.
    const isLost = !outcome.ok && 'kernel' in (outcome.error as object);
    if (isLost && !signal.aborted) this.#options.unsent(request);
  }
}

/** The sender name on requests that come from outside the simulation, through
 *  `Kernel.ask`. */
const OUTSIDE = 'outside';

function answerOf(id: number, outcome: Outcome): Effect {
  return outcome.ok ? { kind: 'answer', id, value: outcome.value }
    : { kind: 'refuse', id, error: outcome.error };
}
