// The rules that every correct step of a rolling update follows, regardless of
// which Pods it replaces first or how many at once.
// Upstream: pkg/controller/deployment/rolling.go moves as far as these bounds
// allow.

import type { Rollout, SetNow, Sizes } from './contract.ts';

export type RuleId = 'never-too-many' | 'keeps-enough' | 'nobody-turned-away'
  | 'unavailable-first' | 'moves-on';

export interface Fault {
  readonly rule: RuleId;
  readonly expected: string;
  readonly happened: string;
  readonly look: string;
}

export interface Limits {
  /** The maximum number of Pods during the rollout: `replicas` plus
   *  `maxSurge`. */
  readonly most: number;
  /** The minimum number of available Pods. */
  readonly least: number;
}

export function limitsOf(
  { replicas, maxSurge, maxUnavailable }: Rollout,
): Limits {
  const surge = shareOf(maxSurge, replicas, Math.ceil);
  const missing = shareOf(maxUnavailable, replicas, Math.floor);
  return {
    most: replicas + surge,
    least: Math.max(0, replicas - (surge + missing === 0 ? 1 : missing)),
  };
}

function shareOf(
  bound: number | string, of: number, round: (value: number) => number,
): number {
  return typeof bound === 'number' ? bound
    : round(Number.parseInt(bound, 10) * of / 100);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, each) => all + each, 0);
}

function sizesOf(sets: readonly SetNow[]): number {
  return sum(sets.map(({ replicas }) => replicas));
}

function availableIn(sets: readonly SetNow[]): number {
  return sum(sets.map(({ available }) => available));
}

function podsText(count: number): string {
  return count === 1 ? '1 Pod' : `${count} Pods`;
}

/** Counts the Pods that are still available after resizing. A ReplicaSet that
 *  shrinks removes its unavailable Pods first. */
function servingIn(sets: readonly SetNow[], sizes: readonly number[]): number {
  return sum(sets.map(({ available }, i) => Math.min(available, sizes[i]!)));
}

/** Returns the first rolling update rule that is broken by resizing the
 *  ReplicaSets in `now` to `sizes`. */
export function faultIn(now: Rollout, sizes: Sizes): Fault | undefined {
  return invalidIn(now, sizes) ?? grownIn(now, sizes) ?? tooManyIn(now, sizes)
    ?? tooFewIn(now, sizes) ?? wrongOnesIn(now, sizes)
    ?? standstillIn(now, sizes);
}

function invalidIn({ oldSets }: Rollout, sizes: Sizes): Fault | undefined {
  const all = [sizes.newSet, ...sizes.oldSets];
  if (all.length === oldSets.length + 1
    && all.every((size) => Number.isInteger(size) && size >= 0)) {
    return undefined;
  }
  return {
    rule: 'moves-on',
    expected: 'a whole number from 0 on for the new version and for each old '
      + 'one',
    happened: 'no such numbers',
    look: all.some((size) => Number.isFinite(size))
      ? 'how you round a share, and what you take from a small number'
      : 'what your function gives back',
  };
}

function grownIn({ oldSets }: Rollout, sizes: Sizes): Fault | undefined {
  const grown = sizes.oldSets.findIndex((size, i) =>
    size > oldSets[i]!.replicas);
  return grown < 0 ? undefined : {
    rule: 'moves-on', expected: 'no old version to grow',
    happened: `one grows from ${oldSets[grown]!.replicas} to ${
      sizes.oldSets[grown]}`,
    look: 'what you give back for old versions, and in which order',
  };
}

function tooManyIn(now: Rollout, sizes: Sizes): Fault | undefined {
  const { replicas, newSet } = now;
  if (sizes.newSet <= newSet.replicas) return undefined;
  const rule = 'never-too-many';
  if (sizes.newSet > replicas) {
    return {
      rule, expected: `at most ${podsText(replicas)} of the new version`,
      happened: String(sizes.newSet),
      look: 'how far the new version may grow',
    };
  }
  const { most } = limitsOf(now);
  const total = sizes.newSet + sum(sizes.oldSets);
  return total <= most ? undefined : {
    rule, expected: `at most ${podsText(most)}, new and old`,
    happened: podsText(total),
    look: 'how many Pods there are already, and how you round maxSurge',
  };
}

/** Reports a step that leaves too few Pods. Unavailable old Pods count toward
 *  the minimum, because their node may recover. Unavailable new Pods do not
 *  count, because they may never work. */
function tooFewIn(now: Rollout, sizes: Sizes): Fault | undefined {
  const { newSet, oldSets } = now;
  const { least } = limitsOf(now);
  const old = sum(sizes.oldSets);
  const left = old + Math.min(newSet.available, sizes.newSet);
  if (old >= sizesOf(oldSets) || left >= least) return undefined;
  const isTakenBack = old + newSet.available >= least;
  const isTrusting = !isTakenBack && newSet.replicas > newSet.available
    && newSet.replicas + old >= least;
  return {
    rule: isTrusting ? 'nobody-turned-away' : 'keeps-enough',
    expected: `old Pods and available new ones to be at least ${least}`,
    happened: isTrusting
      ? `only ${left}, should no other new one ever get ready`
      : `only ${left}`,
    look: isTakenBack ? 'why the new version loses Pods that serve'
      : isTrusting ? 'which new Pods you count on'
        : lookAmongOld(oldSets, sizes),
  };
}

function lookAmongOld(oldSets: readonly SetNow[], sizes: Sizes): string {
  return servingIn(oldSets, sizes.oldSets) < availableIn(oldSets)
    ? 'how many may be missing, and how you round both bounds'
    : 'old Pods that are not available and may come back';
}

/** Reports a step that removes an available Pod but keeps an unavailable
 *  one. */
function wrongOnesIn(
  { oldSets }: Rollout, { oldSets: sizes }: Sizes,
): Fault | undefined {
  const serving = servingIn(oldSets, sizes);
  const before = availableIn(oldSets);
  const idle = sum(sizes) - serving;
  return serving >= before || idle <= 0 ? undefined : {
    rule: 'unavailable-first',
    expected: 'old Pods that cannot serve to go before those that can',
    happened: `gone: ${before - serving} that can; left: ${idle} that cannot`,
    look: 'whom you take from which old version first',
  };
}

function standstillIn(now: Rollout, sizes: Sizes): Fault | undefined {
  const { replicas, newSet, oldSets } = now;
  const rule = 'moves-on';
  if (sizes.newSet < Math.min(newSet.replicas, replicas)) {
    return {
      rule, expected: 'the new version to keep its Pods',
      happened: `it shrinks from ${newSet.replicas} to ${sizes.newSet}`,
      look: 'what you do where there is no room for more',
    };
  }
  const hasMoved = sizes.newSet !== newSet.replicas
    || sum(sizes.oldSets) < sizesOf(oldSets);
  const move = hasMoved ? undefined : moveIn(now);
  return move && { rule, ...move, happened: 'nothing changes' };
}

/** Describes a resize that maxSurge and maxUnavailable allow in this state, or
 *  returns undefined if the rollout has to wait or is complete. */
export function moveIn(
  now: Rollout,
): Pick<Fault, 'expected' | 'look'> | undefined {
  const { replicas, newSet, oldSets } = now;
  const { most, least } = limitsOf(now);
  const old = sizesOf(oldSets);
  if (newSet.replicas > replicas) {
    return {
      expected: `the new version to shrink to ${replicas}`,
      look: 'what you do with a version that is too large',
    };
  }
  if (newSet.replicas < replicas && newSet.replicas + old < most) {
    return {
      expected: `a new Pod, as there may be ${most}`,
      look: 'how many Pods there may be, and how you round maxSurge',
    };
  }
  return old === 0 || newSet.available + old <= least ? undefined : {
    expected: `an old Pod to go, as ${podsText(least)} would do`,
    look: 'how many may be missing, and what you wait for',
  };
}
