// One step of a rolling update: decides how many Pods each version should have
// next.
// Real thing: pkg/controller/deployment/rolling.go.

import type { Rollout, Sizes } from './contract.ts';

// #region next-sizes
export function nextSizes(now: Rollout): Sizes {
  const { replicas, newSet, oldSets } = now;
  const { most, least } = boundsOf(now);
  const old = oldSets.map((set) => set.replicas);

  const room = Math.max(0, most - newSet.replicas - sum(old));
  const size = Math.min(replicas, newSet.replicas + room);
  if (size !== newSet.replicas) return { newSet: size, oldSets: old };

  // Unavailable new Pods may never become ready, so they cannot replace old
  // ones.
  let spare = Math.max(0, newSet.available + sum(old) - least);
  const without = (from: number, atMost: number): number => {
    const gone = Math.min(spare, atMost);
    spare -= gone;
    return from - gone;
  };
  const healthy = oldSets.map((set) =>
    without(set.replicas, set.replicas - set.available));
  return { newSet: size, oldSets: healthy.map((left) => without(left, left)) };
}
// #endregion next-sizes

function boundsOf({ replicas, maxSurge, maxUnavailable }: Rollout) {
  const surge = Math.ceil(partOf(replicas, maxSurge));
  const missing = Math.floor(partOf(replicas, maxUnavailable));
  const isStuck = surge === 0 && missing === 0;
  return { most: replicas + surge, least: replicas - (isStuck ? 1 : missing) };
}

function partOf(replicas: number, bound: number | string): number {
  if (typeof bound === 'number') return bound;
  return replicas * Number.parseInt(bound, 10) / 100;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, each) => all + each, 0);
}
