// Adapts a custom rolling update step, such as a learner's exercise solution,
// to the Deployment controller.
// Upstream: no equivalent.

import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import type { RollingStep, SetNow } from './rolling.ts';

/** Returns the desired replica count of the new ReplicaSet and of each old
 *  one. */
export type RollingStepHook = (
  deployment: appsv1.Deployment, newSet: SetNow, oldSets: readonly SetNow[],
) => { readonly newSet: number; readonly oldSets: readonly number[] };

/** Wraps a custom rolling update step so that its counts exclude Pods that are
 *  being removed. A ReplicaSet's status still counts such Pods, because it lags
 *  the spec by a few milliseconds. A new ReplicaSet starts with 0 replicas,
 *  because old Pods may have to be removed first. */
export function customRollingStep(step: RollingStepHook): RollingStep {
  const staying = ({ replicas, available }: SetNow): SetNow =>
    ({ replicas, available: Math.min(replicas, available) });
  return (deployment, newSet, oldSets) => {
    if (newSet === undefined) return { newSet: 0, oldSets: [] };
    const sizes = step(deployment, staying(newSet), oldSets.map(staying));
    return { newSet: sizes.newSet, oldSets: [sizes.oldSets] };
  };
}
