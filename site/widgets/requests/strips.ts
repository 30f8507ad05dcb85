// Requests of each client over time, as plain JSON whose size does not grow
// with their number. strip-reader.ts makes it, strip-view.ts draws it.
import type { Millis } from '../../../engine/index.ts';

/** One request, or several of one column: when the last of them was sent, and
 *  how many were answered and lost. */
export type Mark = readonly [sent: Millis, answered: number, lost: number];

export interface Strip {
  /** Name of the client, or '3 others'. */
  readonly name: string;
  /** Set where it holds the clients for which there was no room. */
  readonly isRest?: true;
  /** Sorted by time. */
  readonly marks: readonly Mark[];
}

export interface Strips {
  /** Times at the left and at the right edge. */
  readonly from: Millis;
  readonly to: Millis;
  readonly clients: readonly Strip[];
}

/** Number of columns of a strip that has too many requests for a mark each. */
export const COLUMNS = 100;

export function columnOf(
  { from, to }: Pick<Strips, 'from' | 'to'>, sent: Millis,
): number {
  const column = Math.floor((sent - from) / Math.max(1, to - from) * COLUMNS);
  return Math.max(0, Math.min(COLUMNS - 1, column));
}

/** Counts the requests sent before `now`: 'passengers: 13 of 44 lost'. */
export function tallyOf({ name, marks }: Strip, now: Millis): string {
  let [all, lost] = [0, 0];
  for (const mark of marks) {
    if (mark[0] >= now) break;
    all += mark[1] + mark[2];
    lost += mark[2];
  }
  return `${name}: ${all === 0 ? 'no request yet' : `${lost} of ${all} lost`}`;
}
