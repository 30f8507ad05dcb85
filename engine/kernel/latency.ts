// A latency that varies over time, such as that of a network connection or a
// disk sync. The value depends only on the random source and the time, never on
// the number of calls. An extra message therefore does not change the latency
// of other messages.

import type { Random } from './random.ts';
import { MICROS_PER_SECOND } from './time.ts';
import type { Micros } from './time.ts';

/** The length of the interval during which the latency stays constant. */
const SPELL_MICROS: Micros = MICROS_PER_SECOND / 10;

export class Pace {
  readonly #random: Random;
  readonly #draw: (random: Random) => Micros;
  #drawn: Micros = 0;
  /** When the next value is drawn. */
  #endsAt: Micros = -Infinity;

  /** `draw` picks the latency for each interval, from that interval's own
   *  random source. */
  constructor(random: Random, draw: (random: Random) => Micros) {
    this.#random = random;
    this.#draw = draw;
  }

  /** Returns the latency at time `now`, which must not decrease between
   *  calls. */
  at(now: Micros): Micros {
    if (now >= this.#endsAt) {
      const spell = Math.floor(now / SPELL_MICROS);
      this.#drawn = this.#draw(this.#random.fork(String(spell)));
      this.#endsAt = (spell + 1) * SPELL_MICROS;
    }
    return this.#drawn;
  }
}
