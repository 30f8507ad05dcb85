// Adds or removes one Pod per step. It first tries to resize the new version,
// then to remove an unavailable old Pod, and then to shrink the newest old
// version.

import type { Rollout, Sizes } from '../../contract.ts';

function shareOf(bound: number | string, replicas: number, isUp: boolean) {
  if (typeof bound === 'number') return bound;
  const exact = replicas * parseFloat(bound) / 100;
  return isUp ? Math.ceil(exact) : Math.floor(exact);
}

export function nextSizes(now: Rollout): Sizes {
  const { replicas, newSet, oldSets } = now;
  const surge = shareOf(now.maxSurge, replicas, true);
  let missing = shareOf(now.maxUnavailable, replicas, false);
  if (surge + missing === 0) missing = 1;
  const old = oldSets.map((set) => set.replicas);
  const oldCount = old.reduce((a, b) => a + b, 0);

  if (newSet.replicas > replicas) {
    return { newSet: newSet.replicas - 1, oldSets: old };
  }
  if (newSet.replicas < replicas
    && newSet.replicas + oldCount < replicas + surge) {
    return { newSet: newSet.replicas + 1, oldSets: old };
  }
  if (newSet.available + oldCount > replicas - missing) {
    const idle = oldSets.findIndex((set) => set.available < set.replicas);
    const chosen = idle >= 0 ? idle : old.findLastIndex((size) => size > 0);
    if (chosen >= 0) old[chosen]! -= 1;
  }
  return { newSet: newSet.replicas, oldSets: old };
}
