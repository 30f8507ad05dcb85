// Updates that your step is asked about without a cluster: all that there can
// be with few Pods, under different bounds.

import type { Rollout, SetNow, Sizes } from './contract.ts';

type Bounds = Pick<Rollout, 'replicas' | 'maxSurge' | 'maxUnavailable'>;

/** Bounds that tell ways to round apart: a quarter of three is less than one.
 *  Without a surge and with a tenth of four, both come to 0. */
const BOUNDS: readonly Bounds[] = [
  { replicas: 1, maxSurge: '25%', maxUnavailable: '25%' },
  { replicas: 2, maxSurge: '100%', maxUnavailable: '100%' },
  { replicas: 3, maxSurge: '25%', maxUnavailable: '25%' },
  { replicas: 3, maxSurge: 0, maxUnavailable: 2 },
  { replicas: 3, maxSurge: 2, maxUnavailable: 0 },
  { replicas: 4, maxSurge: '25%', maxUnavailable: '25%' },
  { replicas: 4, maxSurge: 0, maxUnavailable: '10%' },
  { replicas: 4, maxSurge: '5%', maxUnavailable: 2 },
];
/** Bounds under which two old versions are asked about, too. */
const WITH_TWO = BOUNDS.slice(2, 6);
const SIZE_MAX_OF_TWO = 3;

/** Bounds of large numbers, which only tell how a share is rounded. */
const LARGE: Bounds = { replicas: 10, maxSurge: '25%', maxUnavailable: '25%' };

/** Gives them in the same order each time. Of those with the same bounds, an
 *  update with fewer old versions and fewer Pods comes first. A new version
 *  that is larger than people want comes last, as that is rare. */
export function* rollouts(): Generator<Rollout> {
  for (const bounds of BOUNDS) yield* withOneOld(bounds, 0, bounds.replicas);
  for (const bounds of WITH_TWO) yield* withTwoOld(bounds);
  for (const newSet of [set(0, 0), set(3, 0), set(3, 3), set(5, 3)]) {
    for (const old of [set(10, 10), set(8, 8), set(8, 5)]) {
      yield { ...LARGE, newSet, oldSets: [old] };
    }
  }
  for (const bounds of BOUNDS) {
    yield* withOneOld(bounds, bounds.replicas + 1, bounds.replicas + 2);
  }
}

/** Asks about new versions of these sizes, alone and beside an old one. */
function* withOneOld(
  bounds: Bounds, from: number, to: number,
): Generator<Rollout> {
  const sizes = [...setsUpTo(to)].filter(({ replicas }) => replicas >= from);
  for (const newSet of sizes) yield { ...bounds, newSet, oldSets: [] };
  for (const old of setsUpTo(bounds.replicas + 2)) {
    for (const newSet of sizes) {
      if (newSet.replicas + old.replicas > bounds.replicas + 3) continue;
      yield { ...bounds, newSet, oldSets: [{ ...old }] };
    }
  }
}

function* withTwoOld(bounds: Bounds): Generator<Rollout> {
  for (const first of setsUpTo(SIZE_MAX_OF_TWO)) {
    for (const second of setsUpTo(SIZE_MAX_OF_TWO)) {
      const rest = bounds.replicas + 1 - first.replicas - second.replicas;
      for (const newSet of setsUpTo(Math.min(bounds.replicas, rest))) {
        yield { ...bounds, newSet, oldSets: [{ ...first }, { ...second }] };
      }
    }
  }
}

function* setsUpTo(most: number): Generator<SetNow> {
  for (let replicas = 0; replicas <= most; replicas += 1) {
    for (let available = replicas; available >= 0; available -= 1) {
      yield set(replicas, available);
    }
  }
}

function set(replicas: number, available: number): SetNow {
  return { replicas, available };
}

/** '2 3 1': the size of the new version, and of each old one. */
export function formatSizes(sizes: Sizes | undefined): string {
  const { newSet, oldSets } = sizes ?? {};
  return Array.isArray(oldSets) ? [newSet, ...oldSets].map(String).join(' ')
    : 'no sizes';
}

/** '3 wanted, maxSurge 25%, maxUnavailable 25%; available: 1 of 2 new' */
export function describeRollout(
  { replicas, maxSurge, maxUnavailable, newSet, oldSets }: Rollout,
): string {
  const describeSet = (each: SetNow, which: string): string =>
    `${each.available} of ${each.replicas} ${which}`;
  return `${replicas} wanted, maxSurge ${maxSurge}, maxUnavailable ${
    maxUnavailable}; available: ${[
    describeSet(newSet, 'new'),
    ...oldSets.map((set) => describeSet(set, 'old')),
  ].join(', ')}`;
}
