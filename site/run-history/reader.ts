// Looks up the state of a recorded run (a RunHistory) at a given time. Results
// depend only on the RunHistory and the time; cached checkpoints just make
// seeking fast. This file does not use the DOM.
import type { Millis } from '../../engine/index.ts';
import type { RunHistory, FilmItem, Users } from './format.ts';

/** The state of all objects at one point in a recorded run, keyed by name,
 *  oldest first. */
export type FilmItems = ReadonlyMap<string, FilmItem>;

/** The minimum number of changes between checkpoints. A checkpoint copies every
 *  object, so checkpoints are spaced further apart as the number of objects
 *  grows. This keeps them from taking more memory than the list of changes. */
const CHANGES_MIN = 64;

/** Returns how many of `count` sorted items come before the first item for
 *  which `isLater` is true. Uses binary search. */
export function countUntil(
  count: number, isLater: (index: number) => boolean,
): number {
  let [low, high] = [0, count];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isLater(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

interface Checkpoint {
  /** How many of the run's object changes have been applied to produce
   *  `things`. */
  readonly count: number;
  readonly things: FilmItems;
}

export interface Tally {
  readonly asked: number;
  readonly unanswered: number;
}

export class FilmReader {
  readonly film: RunHistory;
  readonly #checkpoints: Checkpoint[] = [{ count: 0, things: new Map() }];
  #now: Checkpoint = this.#checkpoints[0]!;
  /** Prefix sums for each group of users: element n is the number of failures
   *  among the group's first n requests. */
  readonly #unanswered: readonly Uint32Array[];

  constructor(film: RunHistory) {
    this.film = film;
    this.#unanswered = film.users.map(({ asks }) => {
      const sums = new Uint32Array(asks.length + 1);
      asks.forEach(([, , , isAnswered], index) => {
        sums[index + 1] = sums[index]! + 1 - isAnswered;
      });
      return sums;
    });
  }

  /** Returns all objects as of time t. Calls return the same Map instance as
   *  long as no object has changed. */
  at(t: Millis): FilmItems {
    const { changes } = this.film;
    const count = countUntil(changes.length, (index) => changes[index]![0] > t);
    if (count !== this.#now.count) this.#now = this.#after(count);
    return this.#now.things;
  }

  #after(count: number): Checkpoint {
    let start = this.#checkpoints[
      countUntil(this.#checkpoints.length,
        (index) => this.#checkpoints[index]!.count > count) - 1]!;
    const now = this.#now;
    if (now.count > start.count && now.count < count) start = now;
    const things = new Map(start.things);
    let since = this.#checkpoints.at(-1)!.count;
    for (let index = start.count; index < count; index += 1) {
      const [, name, thing] = this.film.changes[index]!;
      if (thing === null) things.delete(name);
      else things.set(name, thing);
      if (index + 1 - since < Math.max(CHANGES_MIN, things.size)) continue;
      since = index + 1;
      this.#checkpoints.push({ count: since, things: new Map(things) });
    }
    return { count, things };
  }

  /** Counts the requests that a group of users sent before time t, and how many
   *  of those failed. */
  tallyAt(users: Users, t: Millis): Tally {
    const { asks } = users;
    const asked = countUntil(asks.length, (index) => asks[index]![0] >= t);
    const sums = this.#unanswered[this.film.users.indexOf(users)];
    return { asked, unanswered: sums?.[asked] ?? 0 };
  }
}

/** A request in flight, drawn as a moving dot. */
export interface Dot {
  readonly pod: string;
  /** How far the dot that represents the request has traveled, from 0 at the
   *  users to 1 at the Pod. */
  readonly way: number;
  /** The request got no answer. */
  readonly isLost: boolean;
  /** The request's index, which lets the renderer reuse the dot's DOM
   *  element. */
  readonly index: number;
}

/** The dot for a failed request stays visible for at least this multiple of the
 *  time that a dot takes to reach its Pod. */
const LOST_LASTS = 2.6;
/** The most in-flight requests to draw at once, as dots. More would blur
 *  together. */
const DOTS_MAX = 120;

/** Returns the requests to draw in flight at time t, newest first. Requests
 *  take only milliseconds, too short to see, so each is animated over
 *  `travelMs` of simulated time. */
export function dotsAt(
  { asks }: Users, t: Millis, travelMs: Millis,
): readonly Dot[] {
  const end = countUntil(asks.length, (index) => asks[index]![0] > t);
  const dots: Dot[] = [];
  for (let index = end - 1; index >= Math.max(0, end - DOTS_MAX); index -= 1) {
    const [sent, over, pod, isAnswered] = asks[index]!;
    const until = isAnswered === 1 ? sent + travelMs
      : Math.max(over, sent + travelMs * LOST_LASTS);
    if (t >= until) continue;
    const way = Math.min(1, (t - sent) / travelMs);
    dots.push({ pod, way, index, isLost: isAnswered === 0 && way === 1 });
  }
  return dots;
}

/** Returns a node's Lease renewal times in the `lookBackMs` up to t. */
export function beatsBefore(
  { beats }: RunHistory, node: string, t: Millis, lookBackMs: Millis,
): readonly Millis[] {
  const all = beats[node] ?? [];
  return all.slice(
    countUntil(all.length, (index) => all[index]! > t - lookBackMs),
    countUntil(all.length, (index) => all[index]! > t),
  );
}

/** The last Lease renewal before t; undefined if there was none. */
export function lastBeat(
  { beats }: RunHistory, node: string, t: Millis,
): Millis | undefined {
  const all = beats[node] ?? [];
  return all[countUntil(all.length, (index) => all[index]! > t) - 1];
}
