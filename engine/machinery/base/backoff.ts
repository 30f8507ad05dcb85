// Waits that double until a cap, with jitter, and begin anew after a calm.
// Upstream: apimachinery/pkg/util/wait (Backoff, the backoff managers).

import type { Random } from '../../kernel/random.ts';
import type { Millis } from '../../kernel/time.ts';

export interface BackoffOptions {
  readonly baseMs: Millis;
  readonly capMs: Millis;
  /** A wait is drawn between itself and `1 + jitter` times itself. */
  readonly jitter: number;
  /** After so long without a failure the next wait is the base again. */
  readonly resetAfterMs: Millis;
  /** Set if that time counts from the last reset, and not from the last
   *  failure, as in upstream's DelayWithReset. */
  readonly isPeriodic?: boolean;
}

/** `first`, doubled so many times, up to `max`. */
export function doubled(first: Millis, times: number, max: Millis): Millis {
  let wait = first;
  for (let i = 0; i < times && wait < max; i += 1) wait *= 2;
  return Math.min(wait, max);
}

export class Backoff {
  readonly #options: BackoffOptions;
  readonly #random: Random;
  #wait: Millis;
  /** Time from which `resetAfterMs` counts. */
  #since: Millis | undefined;

  constructor(options: BackoffOptions, random: Random) {
    this.#options = options;
    this.#random = random;
    this.#wait = options.baseMs;
  }

  /** Whether waits have stopped growing. */
  get isCapped(): boolean {
    return this.#wait >= this.#options.capMs;
  }

  /** How long to wait after a failure at `now`. */
  next(now: Millis): Millis {
    const { baseMs, capMs, jitter, resetAfterMs, isPeriodic } = this.#options;
    const since = this.#since;
    const isCalm = since === undefined || now - since > resetAfterMs;
    this.#wait = isCalm ? baseMs : Math.min(this.#wait * 2, capMs);
    if (isCalm || !isPeriodic) this.#since = now;
    return this.#wait * (1 + this.#random.next() * jitter);
  }
}
