// Captions for the widget that compares two scheduling strategies, spreading
// and bin packing, over a simulated day: what happened in each hour, and the
// result under each strategy.
import type { Day, DayPod, Machine } from './hourly-placement.ts';

/** The strategies' names, in the order of `Hour.sides`. */
export const STRATEGIES = ['Spread out', 'Packed'] as const;

export interface Caption {
  /** The caption, with names between asterisks. */
  readonly says: string;
  readonly because: string;
}

export function clockOf(hour: number): string {
  return `${String(hour).padStart(2, '0')}:00`;
}

export function cpusText(cpus: number): string {
  return cpus === 1 ? '1 CPU' : `${cpus} CPUs`;
}

function namesOf(guests: readonly DayPod[]): ReadonlySet<string> {
  return new Set(guests.map(({ name }) => name));
}

function list(names: readonly string[]): string {
  return names.map((name) => `*${name}*`).join(' and ');
}

/** Describes where the Pod `name` runs under each scheduling strategy. `sides`
 *  holds one list of Pods per strategy. */
function whereText(
  sides: readonly (readonly DayPod[])[], name: string,
): string {
  return sides.map((guests, side) => {
    const guest = guests.find((each) => each.name === name);
    const where = guest === undefined ? 'it has left'
      : guest.node ?? 'no machine has room';
    return `${STRATEGIES[side]}: ${where}.`;
  }).join(' ');
}

/** Returns the name of a Pod that was pending in the previous step and now has
 *  a node. `before` and `now` each hold one list of Pods per scheduling
 *  strategy. */
function startedLate(
  before: readonly (readonly DayPod[])[], now: readonly (readonly DayPod[])[],
): string | undefined {
  return now.flatMap((guests, side) => {
    const waited = new Set(before[side]!.flatMap(({ name, node }) => (
      node === undefined ? [name] : [])));
    return guests.filter(({ name, node }) => (
      node !== undefined && waited.has(name)));
  })[0]?.name;
}

/** Returns a caption for the Pods that finished since the previous step. If
 *  they finished under only one of the two compared scheduling strategies, it
 *  says which. */
function leavingText(
  before: readonly (readonly DayPod[])[], now: readonly (readonly DayPod[])[],
): Caption {
  const gone = before.map((guests, side) => guests.map(({ name }) => name)
    .filter((name) => !namesOf(now[side]!).has(name)));
  const names = [...new Set(gone.flat())];
  const isInBoth = gone.every(({ length }) => length > 0);
  return {
    says: `${list(names)} ${names.length === 1 ? 'has done its'
      : 'have done their'} work.`,
    because: isInBoth ? '' : gone.map(({ length }, side) => (
      `${STRATEGIES[side]}: ${length > 0 ? 'it has left'
        : 'it is still there'}.`)).join(' '),
  };
}

export function tellingOf({ hours }: Day, step: number): Caption {
  const { hour, sides } = hours[step]!;
  const before = hours[step - 1]?.sides ?? [[], []];
  const known = namesOf(before.flat());
  const arrival = sides[0].find(({ name }) => !known.has(name));
  if (arrival !== undefined) {
    const { name, cpus } = arrival;
    return {
      says: `*${name}* comes, and asks for ${cpusText(cpus)}.`,
      because: whereText(sides, name),
    };
  }
  const late = startedLate(before, sides);
  if (late === undefined) return leavingText(before, sides);
  const came = hours.find((each) => namesOf(each.sides.flat()).has(late))!;
  return {
    says: `*${late}* gets a machine at last.`,
    because: `It has waited for ${hour - came.hour} hours.`,
  };
}

/** The trade-offs of a scheduling strategy at one point in time. */
export interface Cost {
  /** The CPU request of the largest Pod that would still fit. */
  readonly largest: number;
  /** The highest number of Pods on a single node. All of those Pods are lost if
   *  that node fails. */
  readonly together: number;
}

export function costOf(
  machines: readonly Machine[], guests: readonly DayPod[],
): Cost {
  const on = machines.map(({ name, cpus }) => {
    const there = guests.filter(({ node }) => node === name);
    return {
      free: there.reduce((left, each) => left - each.cpus, cpus),
      count: there.length,
    };
  });
  return {
    largest: Math.max(...on.map(({ free }) => free)),
    together: Math.max(...on.map(({ count }) => count)),
  };
}
