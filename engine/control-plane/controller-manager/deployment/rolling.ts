// Computes one step of a rolling update: the replica count that each ReplicaSet
// should have now.
// Upstream: pkg/controller/deployment/rolling.go.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { boundsOf } from './sets.ts';

/** The replica counts of a ReplicaSet during an update. */
export interface SetNow {
  /** The desired number of Pods (spec.replicas). */
  readonly replicas: number;
  /** The number of available Pods (status.availableReplicas). */
  readonly available: number;
}

/** The replica counts of the old ReplicaSets, oldest first. */
type Sizes = readonly number[];

export interface StepSizes {
  readonly newSet: number;
  /** The replica counts to set on the old ReplicaSets. Each entry is one round
   *  of updates, and the rounds are applied in order. */
  readonly oldSets: readonly Sizes[];
}

/** Decides one step of a rolling update. `oldSets` is sorted oldest first. If
 *  the new ReplicaSet does not exist yet, the result holds its initial size. */
export type RollingStep = (
  deployment: appsv1.Deployment,
  newSet: SetNow | undefined,
  oldSets: readonly SetNow[],
) => StepSizes;

const NONE: SetNow = { replicas: 0, available: 0 };

/** Scales the ReplicaSets up or down within maxSurge and maxUnavailable. Old
 *  ReplicaSets first lose their unavailable Pods, because that costs no
 *  capacity. They then lose as many available Pods as can be spared. An old
 *  ReplicaSet may therefore be updated twice in one step. */
export const rollingStep: RollingStep = (
  deployment, newSet = NONE, oldSets,
) => {
  const { replicas: wanted = 1 } = deployment.spec;
  const { maxSurge, maxUnavailable } = boundsOf(deployment);
  const old = oldSets.map(({ replicas }) => replicas);
  const room = Math.max(0, wanted + maxSurge - sum(old) - newSet.replicas);
  const size = Math.min(wanted, newSet.replicas + room);
  if (size !== newSet.replicas) return { newSet: size, oldSets: [] };
  const missing = wanted - maxUnavailable - newSet.available;
  const spare = sum(old) - missing;
  if (spare <= 0) return { newSet: size, oldSets: [] };
  const healthy = shrunk(old, spare, (i) => old[i]! - oldSets[i]!.available);
  const available = sum(oldSets.map((set) => set.available));
  return { newSet: size, oldSets: [
    healthy, shrunk(healthy, available - missing, (i) => healthy[i]!),
  ] };
};

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, each) => all + each, 0);
}

/** Removes `count` replicas, starting with the oldest ReplicaSet and taking at
 *  most `most(i)` from each. */
function shrunk(
  sizes: Sizes, count: number, most: (index: number) => number,
): Sizes {
  let rest = count;
  return sizes.map((size, i) => {
    const taken = Math.max(0, Math.min(rest, most(i)));
    rest -= taken;
    return size - taken;
  });
}
