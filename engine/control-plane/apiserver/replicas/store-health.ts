// Finds out whether the store can still answer with a majority behind it, and
// says what the server answers while it cannot.
// Upstream: the etcd checks of storagebackend/factory, and the cacher, whose
// watch requires a leader. Different: this server probes etcd every second,
// and upstream's only when a client asks about its health.

import type { Millis } from '../../../kernel/time.ts';
import { tooManyRequests } from '../../../machinery/api/errors.ts';
import type { Clock, HttpResponse }
  from '../../../machinery/contract/component.ts';
import type { ApiRequest } from '../../../machinery/contract/request.ts';
import type { Caches } from '../cache/caches.ts';
import type { Storage } from '../store/storage.ts';

const KEY = '/registry/health';
const PERIOD_MS: Millis = 1_000;
/** Upstream's --etcd-healthcheck-timeout, after the next check has begun. */
const UNWELL_MS: Millis = PERIOD_MS + 2_000;
/** Time after which the recorded servers gave up their caches. */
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
      // Checks are counted, so that a server which was frozen keeps its caches.
      checks += 1;
      if (this.#isStale || checks * PERIOD_MS <= STALE_MS) return;
      this.#isStale = true;
      for (const watcher of caches.watchers()) watcher.end();
    });
  }

  /** Gives the answer to /readyz, /livez or /healthz if that is a failure. */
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

  /** Throws for a request that needs a cache which has been given up. */
  admit({ verb }: ApiRequest): void {
    if (!this.#isStale || (verb !== 'list' && verb !== 'watch')) return;
    throw tooManyRequests('storage is (re)initializing', 1);
  }
}
