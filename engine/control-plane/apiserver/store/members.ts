// Client of a store with several members: it stays with one until that one
// fails. Upstream: etcd client/v3 (retry_interceptor.go). Different: it does
// not spread requests over all members, and gives a silent one up after 8 s.

import type { Call } from '../../../kernel/call.ts';
import type { Millis } from '../../../kernel/time.ts';
import { ApiError } from '../../../machinery/api/errors.ts';
import type {
  Address, Message, Network, Stream, StreamOptions,
} from '../../../machinery/contract/component.ts';
import { storageOver } from './storage.ts';
import type { Storage, StorageRequest } from './storage.ts';

/** Members that live answer within 7 s, if only that they cannot. */
const SILENCE_MS: Millis = 8_000;

/** Begins with the first of the addresses. */
export function storageOverMembers(
  { network }: { readonly network: Network },
  addresses: readonly Address[],
): Storage {
  return storageOver(new Members(network, addresses), '');
}

class Members implements Pick<Network, 'call' | 'open'> {
  readonly #network: Network;
  readonly #addresses: readonly Address[];
  #current = 0;
  /** Ends each watch at the current member. */
  readonly #watches = new Set<(error: unknown) => void>();

  constructor(network: Network, addresses: readonly Address[]) {
    this.#network = network;
    this.#addresses = addresses;
  }

  call(_: Address, request: Message): Call<Message> {
    return this.#ask(request as StorageRequest, this.#addresses.length);
  }

  open(_: Address, request: Message, options: StreamOptions): Stream {
    const at = this.#current;
    const end = (error: unknown): void => {
      if (!this.#watches.delete(end)) return;
      stream.close();
      options.closed?.(error);
      this.#leave(at, error);
    };
    const stream = this.#network.open(this.#addresses[at]!, request, {
      ...options, timeoutMs: SILENCE_MS, closed: end,
    });
    this.#watches.add(end);
    stream.opened.then(undefined, end);
    return {
      opened: stream.opened,
      close: () => {
        this.#watches.delete(end);
        stream.close();
      },
    };
  }

  /** Asks the next member only where that cannot do a thing twice. */
  #ask(request: StorageRequest, tries: number): Call<Message> {
    const at = this.#current;
    const options = { timeoutMs: SILENCE_MS };
    return this.#network.call(this.#addresses[at]!, request, options)
      .then(undefined, (error: unknown) => {
        this.#leave(at, error);
        const isSafe = 'range' in request || 'status' in request
          || (error instanceof ApiError && error.definite);
        if (!isSafe || tries === 1) throw error;
        return this.#ask(request, tries - 1);
      }) as Call<Message>;
  }

  /** Takes the watches along: a member that fails may tell them nothing. */
  #leave(at: number, error: unknown): void {
    if (at !== this.#current) return;
    this.#current = (at + 1) % this.#addresses.length;
    for (const end of [...this.#watches]) end(error);
  }
}
