// Explores all orderings of small scenarios, breadth first. Orderings that lead
// to the same states and the same messages are followed once.
//
// Messages stay on the network, so one more of them only adds to what can
// happen. Where a member can send something and stay as it is, the search
// therefore takes that step alone, and misses nothing. Such steps clutter a
// story, so a second search without this short cut finds the shortest one.

import type { Oracle } from '../driver.ts';
import { nameOf } from '../inputs.ts';
import type { Setup } from '../inputs.ts';
import type { Fault, RuleId } from '../model.ts';
import { Member, Post } from './member.ts';
import type { Local, Move } from './member.ts';

export interface Found {
  readonly fault: Fault;
  readonly setup: Setup;
  /** First start of each member, and what follows. */
  readonly starts: readonly Move[];
  readonly moves: readonly Move[];
}

export interface Explored {
  readonly found: ReadonlyMap<RuleId, Found>;
  /** Tells whether a member has come to lead by the rules. */
  readonly hasElected: boolean;
  /** Number of states in each scenario, and whether these are all. */
  readonly sizes: readonly Size[];
}

interface Size {
  readonly states: number;
  readonly isWhole: boolean;
}

/** Bounds of one scenario. Only a file that breaks rules meets them, or one
 *  whose state keeps growing; its longest orderings are then left out. */
const STATES_MAX = 12_000;
const QUESTIONS_MAX = 2_000;
/** Questions in all after which each further scenario gets only a few, so that
 *  the record of answers fits into a ConfigMap. */
const QUESTIONS_IN_ALL = 30_000;
const QUESTIONS_FEW = 150;
/** States between two pauses, since a turn has a deadline. */
const TURN = 2_000;

interface World {
  readonly locals: readonly Local[];
  readonly before?: World;
  readonly move?: Move;
}

/** Yields whenever it may pause. */
export function* explore(
  setups: readonly Setup[], oracle: Oracle,
): Generator<undefined, Explored> {
  const best = new Map<RuleId, readonly [Found, Cast]>();
  const sizes: Size[] = [];
  let hasElected = false;
  let asked = 0;
  for (const setup of setups) {
    const cast = castOf(setup, oracle,
      asked < QUESTIONS_IN_ALL ? QUESTIONS_MAX : QUESTIONS_FEW);
    const search = new Search(cast);
    sizes.push(yield* search.run());
    asked += askedIn(cast);
    hasElected ||= search.hasElected;
    for (const [rule, one] of search.found) {
      if (isBetter(one, best.get(rule)?.[0])) best.set(rule, [one, cast]);
    }
  }
  const found = new Map<RuleId, Found>();
  for (const [rule, [one, cast]] of best) {
    const search = new Search(cast, one.fault);
    yield* search.run();
    const other = search.found.get(rule);
    found.set(rule, other && isBetter(other, one) ? other : one);
  }
  return { found, hasElected, sizes };
}

export function exploreAtOnce(
  setups: readonly Setup[], oracle: Oracle,
): Explored {
  const search = explore(setups, oracle);
  for (;;) {
    const { done, value } = search.next();
    if (done) return value;
  }
}

/** Prefers an ordering with real harm, and then the shorter one. */
function isBetter(one: Found, known: Found | undefined): boolean {
  if (known === undefined) return true;
  return one.fault.isHarm === known.fault.isHarm
    ? one.moves.length < known.moves.length : one.fault.isHarm === true;
}

interface Cast extends Pick<Found, 'setup' | 'starts'> {
  readonly members: readonly Member[];
  readonly questionsMax: number;
}

function castOf(setup: Setup, oracle: Oracle, questionsMax: number): Cast {
  const post = new Post();
  const members = setup.map((_, i) => new Member(setup, i, post, oracle));
  const starts = members.map((member) => member.first());
  return { setup, members, starts, questionsMax };
}

function askedIn({ members }: Cast): number {
  return members.reduce((sum, { asked }) => sum + asked, 0);
}

class Search {
  readonly found = new Map<RuleId, Found>();
  hasElected = false;
  readonly #cast: Cast;
  readonly #sought: Fault | undefined;
  readonly #worlds: World[] = [];
  readonly #seen = new Set<number | string>();

  /** Given a fault, it takes no short cut, and ends at the first such one. */
  constructor(cast: Cast, sought?: Fault) {
    this.#cast = cast;
    this.#sought = sought;
  }

  *run(): Generator<undefined, Size> {
    const { starts } = this.#cast;
    for (const { faults } of starts) faults.forEach((each) => this.#note(each));
    const locals = starts.flatMap(({ to }) => to ?? []);
    const worlds = this.#worlds;
    if (locals.length === starts.length) worlds.push({ locals });
    this.#seen.add(keyOf(locals));
    let next = 0;
    for (; next < worlds.length && !this.#isOver; next += 1) {
      if (next % TURN === 0) yield;
      this.#expand(worlds[next]!);
    }
    return { states: worlds.length, isWhole: next === worlds.length };
  }

  get #isOver(): boolean {
    const sought = this.#sought;
    const known = sought && this.found.get(sought.rule)?.fault;
    if (known !== undefined && known.isHarm === sought?.isHarm) return true;
    return this.#worlds.length > STATES_MAX
      || askedIn(this.#cast) > this.#cast.questionsMax;
  }

  #expand(world: World): void {
    const { locals } = world;
    const { members } = this.#cast;
    const all: (readonly [number, Move])[] = [];
    for (const [i, local] of locals.entries()) {
      for (const move of members[i]!.acts(local)) all.push([i, move]);
      for (const letter of local.sent) {
        const { to } = letter;
        for (const move of members[to]!.hears(locals[to]!, letter)) {
          all.push([to, move]);
        }
      }
    }
    const onlySends = this.#sought === undefined && all.find(([i, { to }]) =>
      to !== locals[i] && to?.core === locals[i]!.core);
    for (const [i, move] of onlySends ? [onlySends] : all) {
      this.#go(world, i, move);
    }
  }

  #go(before: World, index: number, move: Move): void {
    const { to, faults } = move;
    for (const fault of faults) this.#note(fault, before, move);
    if (to === undefined) return;
    const locals = before.locals.with(index, to);
    const key = keyOf(locals);
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    this.#worlds.push({ locals, before, move });
    if (to.answer.role !== 'leader') return;
    this.hasElected ||= to.model !== undefined;
    const { term } = to.answer;
    const rival = locals.findIndex(({ led }, i) =>
      i !== index && led.includes(term));
    if (rival === -1) return;
    this.#note({
      rule: 'one-leader-a-term', isHarm: true,
      expected: `one leader in term ${term}`,
      happened: `${move.id} is the second, after ${nameOf(rival)}`,
    }, before, move);
  }

  /** Keeps the first fault of each property, or the first with real harm. */
  #note(fault: Fault, world?: World, last?: Move): void {
    const known = this.found.get(fault.rule)?.fault;
    if (known !== undefined && (known.isHarm || !fault.isHarm)) return;
    const moves = last === undefined ? [] : [last];
    for (let at = world; at?.move; at = at.before) moves.unshift(at.move);
    const { setup, starts } = this.#cast;
    this.found.set(fault.rule, { fault, setup, starts, moves });
  }
}

/** Five numbers below this fit into one, which a Set finds fastest. */
const DIGIT = 1_024;

function keyOf(locals: readonly Local[]): number | string {
  let key = 0;
  for (const { number } of locals) {
    if (number >= DIGIT) return locals.map((each) => each.number).join();
    key = key * DIGIT + number;
  }
  return key;
}
