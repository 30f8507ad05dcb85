// The client for a multi-member etcd cluster. It uses one member until that
// member fails.
// Upstream: etcd client/v3 (retry_interceptor.go). This client does not balance
// requests across members, and gives up on an unresponsive member after 8 s.

import type { Call } from '../../../kernel/call.ts';
import type { Millis } from '../../../kernel/time.ts';
import { ApiError } from '../../../machinery/api/errors.ts';
import type {
  Address, Message, Network, Stream, StreamOptions,
} from '../../../machinery/contract/component.ts';
import { storageOver } from './storage.ts';
import type { Storage, StorageRequest } from './storage.ts';

/** The request timeout. A live member responds within 7 s, even if only with an
 *  error. */
const SILENCE_MS: Millis = 8_000;

/** Creates an etcd client that starts with the first address and fails over to
 *  the others. */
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
  /** One callback per open watch on the current member, which terminates that
   *  watch. */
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

  /** Sends a request. If it fails, retries on the next etcd member, unless a
   *  retry could apply a write twice. */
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

  /** Fails over to the next member and closes all watches, because a failed
   *  member may silently stop sending events. */
  #leave(at: number, error: unknown): void {
    if (at !== this.#current) return;
    this.#current = (at + 1) % this.#addresses.length;
    for (const end of [...this.#watches]) end(error);
  }
}
