// Makes each iteration of a shell loop take some simulated time, even if its
// commands take none. Otherwise a busy loop would freeze the simulation's
// clock.
// Upstream: no equivalent, because real commands always take some time.

import type { Millis } from '../../../machinery/api/meta.ts';
import type { Streams } from '../program.ts';
import type { Shell } from './shell.ts';

const ROUND_MS: Millis = 1;
/** The simulated time per iteration of a shell loop that appears to be spinning
 *  without effect. Slowing it down leaves fewer iterations to simulate. */
const IDLE_ROUND_MS: Millis = 1_000;
/** A shell loop with no output or file changes is not slowed down until it has
 *  run at least this many iterations. */
const IDLE_ROUNDS_MAX = 1_000;
/** A shell loop with no output or file changes is not slowed down for this many
 *  iterations if it keeps changing variables, as many finite loops do. */
const SILENT_ROUNDS_MAX = 100_000;

export class LoopThrottle {
  readonly #shell: Shell;
  /** The streams for the loop's commands, wrapped to detect output. */
  readonly streams: Streams;
  #hasWritten = false;
  #changes = 0;
  #silentRounds = 0;
  #variables = '';

  constructor(shell: Shell, streams: Streams) {
    this.#shell = shell;
    this.streams = {
      ...streams,
      out: (text) => {
        this.#hasWritten = true;
        streams.out(text);
      },
      error: (text) => {
        this.#hasWritten = true;
        streams.error(text);
      },
    };
  }

  /** Returns how much simulated time to charge for the iteration that just
   *  finished. */
  afterRound(): Millis {
    const { fileChanges } = this.#shell.container;
    const isSilent = !this.#hasWritten && fileChanges === this.#changes;
    this.#hasWritten = false;
    this.#changes = fileChanges;
    if (!isSilent) return ROUND_MS;
    this.#silentRounds += 1;
    if (this.#silentRounds <= IDLE_ROUNDS_MAX) return ROUND_MS;
    const isReckoning = this.#silentRounds <= SILENT_ROUNDS_MAX
      && this.#hasReckoned();
    return isReckoning ? ROUND_MS : IDLE_ROUND_MS;
  }

  /** Returns whether any variable has changed since the last call. */
  #hasReckoned(): boolean {
    const before = this.#variables;
    this.#variables = [...this.#shell.variables.values()].join('\n');
    return before !== this.#variables;
  }
}
