// What a ReplicaSet says of its Pods.
// Upstream: pkg/controller/replicaset/replica_set_utils.go. Same.

import type { Process } from '../../../kernel/process.ts';
import type { Client, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { conditionOf, isPodReady } from '../../../machinery/api/conditions.ts';
import { isConflict, isNotFound } from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import { isActive } from '../../../machinery/api/pods.ts';
import { matchesLabels } from '../../../machinery/api/selectors.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Family } from './owned-pods.ts';

/** A status whose counts of none are undefined: they are left out when it is
 *  written. */
type Status = Pick<appsv1.ReplicaSetStatus, 'replicas'> & {
  readonly [F in keyof appsv1.ReplicaSetStatus]:
    appsv1.ReplicaSetStatus[F] | undefined
};

/** What a set has to say of its Pods. They themselves are looked at only where
 *  counts do not say enough. */
export function countedStatus(
  set: appsv1.ReplicaSet,
  active: number,
  family: Family,
  now: string,
): Status {
  const { ready, leaving } = family;
  const labeled = areLabelsSelected(set)
    ? active : fullyLabeled(set, family.pods.filter(isActive));
  const { minReadySeconds = 0 } = set.spec;
  const available = minReadySeconds === 0 ? ready
    : family.pods.filter((pod) =>
      isActive(pod) && isAvailable(pod, minReadySeconds, now)).length;
  return {
    replicas: active,
    fullyLabeledReplicas: labeled || undefined,
    readyReplicas: ready || undefined,
    availableReplicas: available || undefined,
    // ReplicationControllers do not tell it.
    terminatingReplicas: set.kind === 'ReplicaSet' ? leaving : undefined,
    observedGeneration: set.metadata.generation,
    conditions: set.status?.conditions,
  };
}

const REPLICA_FAILURE = 'ReplicaFailure';

/** `status` with what kept the set from making or deleting Pods, if anything
 *  did. Of several errors in a row the first is told. */
export function withFailure(
  status: Status,
  error: Error | undefined,
  reason: 'FailedCreate' | 'FailedDelete',
  now: string,
): Status {
  const { conditions = [] } = status;
  const isKnown = conditions.some(({ type }) => type === REPLICA_FAILURE);
  if (isKnown === (error !== undefined)) return status;
  const others = conditions.filter(({ type }) => type !== REPLICA_FAILURE);
  const all = error === undefined ? others : [...others, {
    type: REPLICA_FAILURE, status: 'True', reason, message: error.message,
    lastTransitionTime: now,
  } as const];
  return { ...status, conditions: all.length === 0 ? undefined : all };
}

/** Whether a Pod that the selector takes has all labels of the template. */
function areLabelsSelected({ spec }: appsv1.ReplicaSet): boolean {
  const { matchLabels = {} } = spec.selector;
  const labels = spec.template?.metadata?.labels ?? {};
  for (const key in labels) {
    if (matchLabels[key] !== labels[key]) return false;
  }
  return true;
}

function fullyLabeled(
  { spec }: appsv1.ReplicaSet,
  active: readonly v1.Pod[],
): number {
  const matchLabels = spec.template?.metadata?.labels ?? {};
  return active.filter(({ metadata: { labels } }) =>
    matchesLabels({ matchLabels }, labels)).length;
}

/** Ready for minReadySeconds. */
export function isAvailable(
  pod: v1.Pod,
  minReadySeconds: number,
  now: string,
): boolean {
  if (!isPodReady(pod)) return false;
  if (minReadySeconds === 0) return true;
  const since = conditionOf(pod, 'Ready')?.lastTransitionTime;
  if (since === undefined) return false;
  return parseTime(since) + minReadySeconds * 1_000 <= parseTime(now);
}

/** Milliseconds until a ready Pod counts as available. No event marks that
 *  moment, so the controller has to look again by itself. */
export function untilAvailable(
  pods: readonly v1.Pod[],
  minReadySeconds: number | undefined,
  now: string,
): ReconcileResult | undefined {
  if (!minReadySeconds) return undefined;
  const waits = pods.filter((pod) => isActive(pod) && isPodReady(pod))
    .map((pod) => conditionOf(pod, 'Ready')?.lastTransitionTime)
    .filter((since) => since !== undefined)
    .map((since) =>
      parseTime(since) + minReadySeconds * 1_000 - parseTime(now))
    .filter((wait) => wait > 0);
  return waits.length === 0 ? undefined
    : { requeueAfterMs: Math.min(...waits) };
}

/** Once more with a fresh object if it was stale. A set that has gone needs
 *  no status. */
export function* updateReplicaSetStatus(
  client: Client,
  set: appsv1.ReplicaSet,
  status: appsv1.ReplicaSetStatus,
): Process {
  try {
    yield* client.replicaSets.updateStatus({ ...set, status });
  } catch (error) {
    if (isNotFound(error)) return;
    if (!isConflict(error)) throw error;
    const fresh = yield* client.replicaSets.get(keyOf(set));
    yield* client.replicaSets.updateStatus({ ...fresh, status });
  }
}
