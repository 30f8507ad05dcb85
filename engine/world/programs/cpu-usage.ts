// Tracks a container's CPU time: a small baseline while it waits for requests,
// plus a fixed cost for each request that it serves.
// Upstream: the Linux kernel's cpuacct, as cadvisor reads it. In the
// simulation, nothing else uses CPU, and only the last complete measurement
// window is kept.

import type { Millis } from '../../machinery/api/meta.ts';
import { CPU_WINDOW_MS } from '../../machinery/contract/container-stats.ts';

/** The default CPU time per request, for images that do not specify one. */
const REQUEST_MS: Millis = 5;
/** The fraction of a core that an idle server uses. */
const IDLE = 0.001;

export class CpuMeter {
  /** The CPU time that the container uses to serve one request. */
  requestMs = REQUEST_MS;
  /** The index of the current CPU measurement window: the simulated time
   *  divided by CPU_WINDOW_MS. */
  #window = 0;
  /** The number of requests that the container has served in the current CPU
   *  measurement window. */
  #now = 0;
  /** The number of requests that it served in the previous window. */
  #last = 0;

  answered(now: Millis): void {
    this.#turn(now);
    this.#now += 1;
  }

  /** Returns the CPU time used in the last complete measurement window. `ms` is
   *  how long the container existed during that window. */
  used(now: Millis, ms: Millis, isWaiting: boolean): Millis {
    this.#turn(now);
    return this.#last * this.requestMs + (isWaiting ? ms * IDLE : 0);
  }

  #turn(now: Millis): void {
    const window = Math.floor(now / CPU_WINDOW_MS);
    if (window === this.#window) return;
    this.#last = window === this.#window + 1 ? this.#now : 0;
    this.#now = 0;
    this.#window = window;
  }
}
