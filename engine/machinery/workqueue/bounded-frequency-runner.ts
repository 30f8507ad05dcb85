// Runs a sync function on request, with a minimum interval between runs.
// Upstream: pkg/proxy/runner/bounded_frequency_runner.go. As in upstream, the
// interval starts when a sync ends. Upstream's hourly periodic sync is omitted.

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../api/meta.ts';
import type { Clock } from '../contract/component.ts';
import { Signal } from '../base/signal.ts';

export class BoundedFrequencyRunner {
  readonly #clock: Clock;
  /** The minimum time from the end of one sync to the start of the next. */
  readonly #minMs: Millis;
  readonly #wake = new Signal();
  #isAsked = true;

  constructor(clock: Clock, minMs: Millis) {
    this.#clock = clock;
    this.#minMs = minMs;
  }

  /** Requests a sync. Requests that arrive before the sync starts are merged
   *  into one. */
  ask(): void {
    this.#isAsked = true;
    this.#wake.fire();
  }

  /** Syncs once right away. After that, syncs on request, waiting at least the
   *  minimum interval between syncs. */
  *loop(sync: () => Process): Process<never> {
    for (;;) {
      this.#isAsked = false;
      yield* sync();
      const endedAt = this.#clock.now();
      if (!this.#isAsked) yield this.#wake;
      const left = endedAt + this.#minMs - this.#clock.now();
      // Sleep even for 0 ms, so that informers can deliver pending changes
      // first.
      yield* this.#clock.sleep(Math.max(0, left));
    }
  }
}
