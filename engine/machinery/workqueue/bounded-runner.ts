// Runs a sync as soon as it is asked for, but not too often.
// Upstream: pkg/proxy/runner/bounded_frequency_runner.go. Same: the pause
// counts from the end of the last sync. Different: no sync comes unasked, where
// upstream has one each hour.

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../api/meta.ts';
import type { Clock } from '../contract/component.ts';
import { Signal } from '../base/signal.ts';

export class BoundedFrequencyRunner {
  readonly #clock: Clock;
  /** Time from the end of a sync until the next may begin. */
  readonly #minMs: Millis;
  readonly #wake = new Signal();
  #isAsked = true;

  constructor(clock: Clock, minMs: Millis) {
    this.#clock = clock;
    this.#minMs = minMs;
  }

  /** Asks for a sync. All who ask before it begins share one. */
  ask(): void {
    this.#isAsked = true;
    this.#wake.fire();
  }

  /** Syncs at once, and from then on when it is asked and the pause is over. */
  *loop(sync: () => Process): Process<never> {
    for (;;) {
      this.#isAsked = false;
      yield* sync();
      const endedAt = this.#clock.now();
      if (!this.#isAsked) yield this.#wake;
      const left = endedAt + this.#minMs - this.#clock.now();
      // Informers may have more changes at hand, so even 0 ms are waited for.
      yield* this.#clock.sleep(Math.max(0, left));
    }
  }
}
