// Lists every old Pod, unavailable ones first, and removes Pods from the front
// of that list.

import type { Rollout, Sizes } from '../../contract.ts';

interface OldPod {
  readonly version: number;
  readonly serves: boolean;
}

export function nextSizes(now: Rollout): Sizes {
  const { replicas, newSet, oldSets } = now;
  const surge = resolve(now.maxSurge, replicas, Math.ceil);
  const unavailable = resolve(now.maxUnavailable, replicas, Math.floor);
  const mustServe = replicas - Math.max(unavailable, surge > 0 ? 0 : 1);

  const pods: OldPod[] = oldSets.flatMap((set, version) =>
    Array.from({ length: set.replicas }, (_, i) =>
      ({ version, serves: i < set.available })));
  const queue = [
    ...pods.filter((pod) => !pod.serves), ...pods.filter((pod) => pod.serves),
  ];
  const needed = Math.max(0, mustServe - newSet.available);
  const goes = Math.max(0, queue.length - needed);
  const isFull = newSet.replicas + pods.length >= replicas + surge;
  const staying = isFull || newSet.replicas >= replicas
    ? queue.slice(goes) : queue;

  const room = replicas + surge - staying.length;
  return {
    newSet: Math.min(replicas, Math.max(newSet.replicas, room)),
    oldSets: oldSets.map((_, version) =>
      staying.filter((pod) => pod.version === version).length),
  };
}

function resolve(
  bound: number | string, of: number, round: (exact: number) => number,
): number {
  return typeof bound === 'string' ? round(parseInt(bound) * of / 100) : bound;
}
