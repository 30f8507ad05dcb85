// A model of client-go's queue (util/workqueue/queue.go). In client-go, a
// waiting worker takes its key some time after the add that woke the worker.
// Calls made at the same instant can therefore lead to several states, all of
// them correct. `Replay` also models the timers, and finds the first instant at
// which the learner's queue matches none of these states.

import type { Key, Millis } from '#engine';

export interface State {
  /** Keys that wait for a worker, oldest first. */
  readonly line: readonly Key[];
  /** Keys that workers are processing. */
  readonly held: readonly Key[];
  /** The keys in `held` that were added again after a worker took them. */
  readonly again: readonly Key[];
  /** Number of workers that wait in `get`. */
  readonly waiting: number;
  /** Keys that were handed to workers at this instant. */
  readonly handed: readonly Key[];
}

export const EMPTY: State = {
  line: [], held: [], again: [], waiting: 0, handed: [],
};

export type Move =
  | readonly ['get']
  | readonly ['add' | 'done', Key];

export type Call =
  | Move
  | readonly ['addRateLimited' | 'forget', Key]
  | readonly ['addAfter', Key, Millis];

/** One step of a test script: calls made without awaiting in between, a wait,
 *  or calls to a second queue. A `done` call is skipped if no worker holds its
 *  key. The whole step is skipped if no worker holds the key `ifHeld`. */
export type Step =
  | { readonly calls: readonly Call[]; readonly ifHeld?: Key }
  | { readonly wait: Millis }
  | { readonly elsewhere: readonly Call[] };

export function callsOf(step: Step, held: ReadonlySet<Key>): readonly Call[] {
  if (!('calls' in step)) return [];
  return step.ifHeld === undefined || held.has(step.ifHeld) ? step.calls : [];
}

/** Records that a worker got a key during a step. `at` counts from the start of
 *  the case, and `key` is null if the value was not a string. */
export type Handout = readonly [step: number, at: Millis, key: Key | null];

export interface Result {
  readonly handouts: readonly Handout[];
  /** The step at which the case was aborted, and why. */
  readonly trouble?: readonly [step: number, words: string];
}

function moved(state: State, [name, key]: Move): State {
  const { line, held, again, waiting } = state;
  if (name === 'get') return { ...state, waiting: waiting + 1 };
  if (name === 'done') {
    return {
      ...state,
      held: held.filter((each) => each !== key),
      again: again.filter((each) => each !== key),
      line: again.includes(key) ? [...line, key] : line,
    };
  }
  if (line.includes(key) || again.includes(key)) return state;
  return held.includes(key)
    ? { ...state, again: [...again, key] } : { ...state, line: [...line, key] };
}

/** Returns the possible states after waiting workers take ready keys, ordered
 *  from the most keys taken to none. */
function handOuts(state: State): State[] {
  const { line, held, waiting, handed } = state;
  const [key] = line;
  if (key === undefined || waiting === 0) return [state];
  return [...handOuts({
    ...state, line: line.slice(1), waiting: waiting - 1,
    held: [...held, key], handed: [...handed, key],
  }), state];
}

/** Returns the states that can result from making these calls at the same
 *  instant. In the first state, each worker took its key as soon as it
 *  could. */
export function afterMoves(
  states: readonly State[], moves: readonly Move[],
): readonly State[] {
  let now: readonly State[] = states.map((state) => ({ ...state, handed: [] }));
  for (const move of moves) {
    now = distinct(now.flatMap((state) => handOuts(moved(state, move))));
  }
  return now.filter(({ line, waiting }) => line.length === 0 || waiting === 0);
}

function distinct(states: readonly State[]): readonly State[] {
  if (states.length < 2) return states;
  const byText = new Map(states.map((state) => [JSON.stringify(state), state]));
  return [...byText.values()];
}

const FIRST_WAIT_MS = 5;
const LONGEST_WAIT_MS = 1_000_000;

/** When a delayed key is due, and the delay that was requested. */
export interface Due {
  readonly at: Millis;
  readonly ms: Millis;
  /** How often the key has failed, if `addRateLimited` set the delay. */
  readonly failures?: number;
}

/** A step that has been executed, with the keys that workers got during it. */
export interface Played {
  readonly step: Step;
  readonly got: (Key | null)[];
}

export interface Divergence {
  /** The steps up to the point where the queue and the model diverged. A final
   *  wait is cut off at that point. */
  readonly played: readonly Played[];
  /** The reference queue's state at the point where the learner's queue
   *  differed, including the keys that workers should have received. */
  readonly wanted: State;
  readonly got: readonly (Key | null)[];
  /** Keys that the learner's workers still held from earlier instants. */
  readonly held: ReadonlySet<Key>;
  /** The most recent due time of each key, even if it has passed. */
  readonly dues: ReadonlyMap<Key, Due>;
  readonly at: Millis;
  /** The error or other reason for which the case was aborted. */
  readonly trouble?: string;
}

export function divergenceIn(
  { steps }: { readonly steps: readonly Step[] },
  { handouts, trouble }: Result,
): Divergence | undefined {
  const replay = new Replay();
  let next = 0;
  for (const [index, step] of steps.entries()) {
    const from = next;
    while (handouts[next]?.[0] === index) next += 1;
    const divergence = replay.play(step, handouts.slice(from, next));
    if (trouble?.[0] === index) {
      return { ...replay.divergence([]), trouble: trouble[1] };
    }
    if (divergence !== undefined) return divergence;
  }
  return undefined;
}

class Replay {
  /** States that agree with all that the learner's queue has done so far. */
  #states: readonly State[] = [EMPTY];
  #now: Millis = 0;
  readonly #played: Played[] = [];
  readonly #held = new Set<Key>();
  readonly #dues = new Map<Key, Due>();
  readonly #failures = new Map<Key, number>();

  play(step: Step, handouts: Result['handouts']): Divergence | undefined {
    const gotAt = (time: Millis): (Key | null)[] =>
      handouts.filter(([, at]) => at === time).map(([, , key]) => key);
    if (!('wait' in step)) {
      const calls = callsOf(step, this.#held).filter(([name, key]) =>
        name !== 'done' || this.#held.delete(key));
      const played = 'calls' in step ? { calls } : step;
      const moves = calls.flatMap((call) => this.#movesOf(call));
      return this.#instant(played, [moves], gotAt(this.#now));
    }
    const until = this.#now + step.wait;
    const dues = [...this.#dues].filter(([, { at }]) => at > this.#now);
    const times = new Set([
      ...dues.map(([, { at }]) => at), ...handouts.map(([, at]) => at), until,
    ].filter((at) => at <= until).sort((a, b) => a - b));
    for (const time of times) {
      const adds = dues.filter(([, { at }]) => at === time)
        .map(([key]): Move => ['add', key]);
      const wait = time - this.#now;
      this.#now = time;
      // client-go's heap does not define the order of keys that are due
      // together.
      const divergence = this.#instant({ wait }, ordersOf(adds), gotAt(time));
      if (divergence !== undefined) return divergence;
    }
    return undefined;
  }

  divergence(got: Divergence['got']): Divergence {
    return {
      played: this.#played, wanted: this.#states[0]!, got, held: this.#held,
      dues: this.#dues, at: this.#now,
    };
  }

  #instant(
    step: Step, orders: readonly Move[][], got: (Key | null)[],
  ): Divergence | undefined {
    this.#played.push({ step, got });
    this.#states = distinct(orders.flatMap((moves) =>
      afterMoves(this.#states, moves)));
    const keys = got.toSorted();
    const fitting = this.#states.filter(({ handed }) =>
      handed.length === keys.length
      && handed.toSorted().every((key, i) => key === keys[i]));
    if (fitting.length === 0) return this.divergence(got);
    this.#states = fitting;
    for (const key of fitting[0]!.handed) this.#held.add(key);
    return undefined;
  }

  /** Upstream: delaying_queue.go, and ItemExponentialFailureRateLimiter in
   *  default_rate_limiters.go. */
  #movesOf(call: Call): Move[] {
    if (call[0] === 'addAfter') return this.#delay(call[1], { ms: call[2] });
    if (call[0] === 'addRateLimited') {
      const failures = (this.#failures.get(call[1]) ?? 0) + 1;
      this.#failures.set(call[1], failures);
      const doubled = FIRST_WAIT_MS * (1 << Math.min(failures - 1, 20));
      const ms = Math.min(doubled, LONGEST_WAIT_MS);
      return this.#delay(call[1], { ms, failures });
    }
    if (call[0] !== 'forget') return [call as Move];
    this.#failures.delete(call[1]);
    return [];
  }

  #delay(key: Key, delay: Omit<Due, 'at'>): Move[] {
    if (delay.ms <= 0) return [['add', key]];
    const at = this.#now + delay.ms;
    const other = this.#dues.get(key)?.at ?? 0;
    if (other <= this.#now || at < other) this.#dues.set(key, { ...delay, at });
    return [];
  }
}

function ordersOf<T>(items: readonly T[]): T[][] {
  return items.length === 0 ? [[]] : items.flatMap((item, i) =>
    ordersOf(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));
}
