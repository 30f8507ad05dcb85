// Checks whether etcd still has a quorum. Without one, the API server fails its
// health checks and stops serving reads from its caches.
// Upstream: the etcd checks of storagebackend/factory, and the cacher, whose
// watch requires a leader. This server probes etcd every second, while upstream
// probes only when a client calls a health endpoint.

import type { Millis } from '../../../kernel/time.ts';
import { tooManyRequests } from '../../../machinery/api/errors.ts';
import type { Clock, HttpResponse }
  from '../../../machinery/contract/component.ts';
import type { ApiRequest } from '../../../machinery/contract/request.ts';
import type { Caches } from '../cache/caches.ts';
import type { Storage } from '../store/storage.ts';

const KEY = '/registry/health';
const PERIOD_MS: Millis = 1_000;
/** Upstream's --etcd-healthcheck-timeout plus one probe period: how long etcd
 *  may be silent before health checks fail. */
const UNWELL_MS: Millis = PERIOD_MS + 2_000;
/** How long the caches keep serving while etcd is unreachable. The value was
 *  measured on real API servers. */
const STALE_MS: Millis = 33_000;

export class StoreHealth {
  readonly #clock: Clock;
  #answeredAt: Millis;
  #isStale = false;

  constructor(store: Storage, clock: Clock, caches: Caches) {
    this.#clock = clock;
    this.#answeredAt = clock.now();
    let checks = 0;
    const answered = (): void => {
      checks = 0;
      this.#answeredAt = clock.now();
      this.#isStale = false;
    };
    clock.every(PERIOD_MS, () => {
      void store.range(KEY).then(answered, () => {});
      // Count probes instead of elapsed time, so that an API server does not
      // drop its caches just because its own process was paused.
      checks += 1;
      if (this.#isStale || checks * PERIOD_MS <= STALE_MS) return;
      this.#isStale = true;
      for (const watcher of caches.watchers()) watcher.end();
    });
  }

  /** Returns the error response for /readyz, /livez or /healthz while etcd is
   *  unavailable, and undefined otherwise. */
  failureAt(path: string): HttpResponse | undefined {
    const [, name] = /^\/(healthz|livez|readyz)(\?|$)/.exec(path) ?? [];
    if (name === undefined) return undefined;
    if (this.#clock.now() - this.#answeredAt <= UNWELL_MS) return undefined;
    const failed = name === 'readyz' ? ['etcd', 'etcd-readiness'] : ['etcd'];
    return {
      code: 500, headers: { 'Content-Type': 'text/plain; charset=utf-8' },
      body: `[+]ping ok\n[+]log ok\n${failed.map((check) =>
        `[-]${check} failed: reason withheld\n`).join('')
      }${name} check failed\n`,
    };
  }

  /** Rejects list and watch requests with 429 while the caches are stale. */
  admit({ verb }: ApiRequest): void {
    if (!this.#isStale || (verb !== 'list' && verb !== 'watch')) return;
    throw tooManyRequests('storage is (re)initializing', 1);
  }
}
