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

/** Wraps `step` so that it sees only Pods that will stay. A ReplicaSet's status
 *  lags its spec by a few milliseconds, and still counts Pods that are being
 *  removed. A new ReplicaSet starts at 0, because old Pods may have to be
 *  removed first. */
export function customRollingStep(step: RollingStepHook): RollingStep {
  const staying = ({ replicas, available }: SetNow): SetNow =>
    ({ replicas, available: Math.min(replicas, available) });
  return (deployment, newSet, oldSets) => {
    if (newSet === undefined) return { newSet: 0, oldSets: [] };
    const sizes = step(deployment, staying(newSet), oldSets.map(staying));
    return { newSet: sizes.newSet, oldSets: [sizes.oldSets] };
  };
}
