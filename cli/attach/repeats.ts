// What is said again and again is said once, and then how often it came.

import type { Micros } from '../../engine/entry/client.ts';

const KNOWN_MAX = 1_000;

interface Known {
  readonly saidAt: Micros;
  /** Since then. */
  readonly more: number;
}

export class Repeats {
  readonly #quiet: Micros;
  readonly #known = new Map<string, Known>();

  /** So long nothing is said twice. */
  constructor(quiet: Micros) {
    this.#quiet = quiet;
  }

  /** How often it came without being said, if it is to be said; undefined
   *  if it is to be kept back. */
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
