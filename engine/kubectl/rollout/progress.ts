// Computes the progress messages of `kubectl rollout status`.
// Upstream: kubectl/pkg/polymorphichelpers/rollout_status.go. The behavior
// matches kubectl's.

import type * as appsv1 from '../../machinery/api/appsv1.ts';
import { conditionOf } from '../../machinery/api/conditions.ts';
import type { ApiObject } from '../../machinery/api/meta.ts';
import { UsageError } from '../errors.ts';

export interface Progress {
  readonly text: string;
  readonly isDone: boolean;
}

/** Returns a rollout's progress. Throws a UsageError if the rollout has failed
 *  or if its update strategy does not report progress. */
export function progressOf(workload: ApiObject): Progress {
  if (workload.kind === 'Deployment') {
    return ofDeployment(workload as appsv1.Deployment);
  }
  const set = workload as appsv1.DaemonSet | appsv1.StatefulSet;
  if (set.spec.updateStrategy?.type !== 'RollingUpdate') {
    throw new UsageError('rollout status is only available for RollingUpdate '
      + 'strategy type');
  }
  return set.kind === 'DaemonSet' ? ofDaemonSet(set as appsv1.DaemonSet)
    : ofStatefulSet(set as appsv1.StatefulSet);
}

function waiting(text: string): Progress {
  return { text: `${text}...`, isDone: false };
}

function ofDaemonSet({ metadata, status }: appsv1.DaemonSet): Progress {
  const { name, generation = 0 } = metadata;
  const {
    observedGeneration = 0, desiredNumberScheduled: wanted,
    updatedNumberScheduled: updated = 0, numberAvailable: available = 0,
  } = status;
  if (generation > observedGeneration) {
    return waiting('Waiting for daemon set spec update to be observed');
  }
  const rollout = `Waiting for daemon set "${name}" rollout to finish: `;
  if (updated < wanted) {
    return waiting(`${rollout}${updated} out of ${wanted} new pods have been `
      + 'updated');
  }
  if (available < wanted) {
    return waiting(`${rollout}${available} of ${wanted} updated pods are `
      + 'available');
  }
  const text = `daemon set "${name}" successfully rolled out`;
  return { text, isDone: true };
}

function ofStatefulSet(set: appsv1.StatefulSet): Progress {
  const { metadata: { generation = 0 }, spec, status } = set;
  const {
    observedGeneration = 0, readyReplicas = 0, updatedReplicas = 0,
  } = status;
  const { replicas = 1, updateStrategy } = spec;
  if (generation > observedGeneration) {
    return waiting('Waiting for statefulset spec update to be observed');
  }
  if (readyReplicas < replicas) {
    return waiting(`Waiting for ${replicas - readyReplicas} pods to be ready`);
  }
  // A StatefulSet always has a partition. 0 updates every Pod.
  const due = replicas - (updateStrategy?.rollingUpdate?.partition ?? 0);
  if (updatedReplicas < due) {
    return waiting('Waiting for partitioned roll out to finish: '
      + `${updatedReplicas} out of ${due} new pods have been updated`);
  }
  const text = `partitioned roll out complete: ${updatedReplicas} new pods `
    + 'have been updated...';
  return { text, isDone: true };
}

function ofDeployment(deployment: appsv1.Deployment): Progress {
  const { metadata: { name, generation = 0 }, spec } = deployment;
  const {
    observedGeneration = 0, replicas = 0, updatedReplicas = 0,
    availableReplicas = 0,
  } = deployment.status ?? {};
  if (generation > observedGeneration) {
    return waiting('Waiting for deployment spec update to be observed');
  }
  const { reason } = conditionOf(deployment, 'Progressing') ?? {};
  if (reason === 'ProgressDeadlineExceeded') {
    throw new UsageError(`deployment "${name}" exceeded its progress deadline`);
  }
  const rollout = `Waiting for deployment "${name}" rollout to finish: `;
  const wanted = spec.replicas ?? 1;
  if (updatedReplicas < wanted) {
    return waiting(`${rollout}${updatedReplicas} out of ${wanted} new replicas `
      + 'have been updated');
  }
  if (replicas > updatedReplicas) {
    return waiting(`${rollout}${replicas - updatedReplicas} old replicas are `
      + 'pending termination');
  }
  if (availableReplicas < updatedReplicas) {
    return waiting(`${rollout}${availableReplicas} of ${updatedReplicas} `
      + 'updated replicas are available');
  }
  const text = `deployment "${name}" successfully rolled out`;
  return { text, isDone: true };
}
