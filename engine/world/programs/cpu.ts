// CPU time that a container uses: a little while its program waits for
// requests, and some for each that it answers.
// Upstream: the kernel's cpuacct, as cadvisor reads it. Different: nothing else
// costs time, and only the last whole window is remembered.

import type { Millis } from '../../machinery/api/meta.ts';
import { CPU_WINDOW_MS } from '../../machinery/contract/container-stats.ts';

/** CPU time for each request where the image's description has none. */
const REQUEST_MS: Millis = 5;
/** Share of a core that a waiting server uses. */
const IDLE = 0.001;

export class CpuMeter {
  /** CPU time that a request costs. */
  requestMs = REQUEST_MS;
  /** Number of the window in which #now is counted, from the cluster's
   *  beginning. */
  #window = 0;
  /** Requests of the window under way. */
  #now = 0;
  /** Requests of the window before. */
  #last = 0;

  answered(now: Millis): void {
    this.#turn(now);
    this.#now += 1;
  }

  /** Gives the CPU time used in the last whole window, of which the container
   *  has been there for `ms`. */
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
