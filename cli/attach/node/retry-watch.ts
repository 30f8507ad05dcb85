// A watch that survives an API server outage by retrying from its last
// resourceVersion, without the kubelet noticing. The kubelet's own client would
// back off, and could take up to a minute to reconnect after the outage.
// Upstream: the reflector of client-go, whose backoff grows to 30 s.

import type { ApiObject, WatchEvent } from '@clusterwright/engine';
import { fieldsOf } from '../../../engine/entry/api-client.ts';
import type { ApiRequest, Micros, Outcome }
  from '../../../engine/entry/api-client.ts';
import type { WatchListener } from '../api-wire.ts';
import type { Patience } from '../connection.ts';
import type { HostClock } from '../wall-clock.ts';
import type { Wire } from '../wall-host.ts';

const AGAIN: Micros = 1_000_000;

export class RetryWatch {
  readonly #request: ApiRequest;
  readonly #listener: WatchListener;
  #version: string | undefined;
  /** Whether the component has been told that the watch is open. */
  #isOpen = false;
  /** Whether the server was unreachable on the last attempt. */
  #isAlone = false;

  constructor(request: ApiRequest, listener: WatchListener) {
    this.#request = request;
    this.#listener = listener;
    this.#version = request.options?.resourceVersion;
  }

  /** Works like `Wire.watch`, but retries when the connection fails. */
  async run(
    wire: Wire,
    patience: Patience,
    clock: HostClock,
  ): Promise<unknown> {
    const { signal } = patience;
    while (signal?.aborted !== true) {
      this.#isAlone = false;
      const error = await wire.watch({ api: this.#next() }, patience, {
        opened: (outcome) => this.#opened(outcome),
        deliver: (items) => this.#deliver(items),
      });
      if (!this.#isAlone && !isAbsence(error)) return error;
      await new Promise<void>((go) => {
        clock.after(AGAIN, go);
      });
    }
    return undefined;
  }

  #next(): ApiRequest {
    const options = { ...this.#request.options };
    if (this.#version !== undefined) options.resourceVersion = this.#version;
    return { ...this.#request, options };
  }

  async #opened(outcome: Outcome): Promise<void> {
    this.#isAlone = !outcome.ok && isAbsence(outcome.error);
    if (!this.#isOpen) {
      this.#isOpen = outcome.ok || this.#isAlone;
      return await this.#listener.opened(
        this.#isOpen ? { ok: true, value: {} } : outcome);
    }
    // The server rejected a retry. The component thinks that the watch is still
    // open, so deliver the rejection as an ERROR event.
    if (outcome.ok || this.#isAlone) return;
    await this.#listener.deliver([{ type: 'ERROR', object: outcome.error }]);
  }

  #deliver(items: readonly unknown[]): Promise<void> {
    const { type, object } = items.at(-1) as WatchEvent<ApiObject>;
    if (type !== 'ERROR') this.#version = object.metadata.resourceVersion;
    return this.#listener.deliver(items);
  }
}

/** Whether an error means that the server is unreachable or disconnected. */
function isAbsence(error: unknown): boolean {
  return 'kernel' in fieldsOf(error);
}
