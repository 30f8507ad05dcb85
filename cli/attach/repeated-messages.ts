// Suppresses repeated messages and counts how often each was suppressed.

import type { Micros } from '../../engine/entry/api-client.ts';

const KNOWN_MAX = 1_000;

interface Known {
  readonly saidAt: Micros;
  /** The number of times the message was suppressed since `saidAt`. */
  readonly more: number;
}

export class Repeats {
  readonly #quiet: Micros;
  readonly #known = new Map<string, Known>();

  /** `quiet` is how long a message is suppressed after it was printed. */
  constructor(quiet: Micros) {
    this.#quiet = quiet;
  }

  /** Returns undefined if the message should be suppressed. Otherwise returns
   *  how often it was suppressed since it was last printed. */
  count(text: string, now: Micros): number | undefined {
    const known = this.#known.get(text);
    if (known !== undefined && now - known.saidAt < this.#quiet) {
      this.#known.set(text, { ...known, more: known.more + 1 });
      return undefined;
    }
    if (this.#known.size >= KNOWN_MAX) this.#known.clear();
    this.#known.set(text, { saidAt: now, more: 0 });
    return known?.more ?? 0;
  }
}
