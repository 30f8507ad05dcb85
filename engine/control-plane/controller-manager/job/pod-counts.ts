// Classifies and counts a Job's Pods for one sync.
// Upstream: pkg/controller/job/{job_controller,indexed_job_utils}.go.

import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { isActive, isFinished, isTerminating }
  from '../../../machinery/api/pods.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { endOf } from './backoff.ts';
import { failureMatch } from './failure-policy.ts';
import { indexesIn, indexOf } from './indexes.ts';

/** The finalizer that keeps a Pod until the Job has counted its outcome. */
export const TRACKING = 'batch.kubernetes.io/job-tracking';
/** The annotation that counts earlier failures of a Pod's index. */
export const FAILURES = 'batch.kubernetes.io/job-index-failure-count';
/** The annotation that counts earlier failures of the index that
 *  podFailurePolicy ignored. */
export const IGNORED = 'batch.kubernetes.io/job-index-ignored-failure-count';

export interface Tally {
  /** Pods that still have the tracking finalizer, in any phase. */
  readonly tracked: readonly v1.Pod[];
  readonly active: readonly v1.Pod[];
  /** Pods that are being deleted but have not finished. */
  readonly terminating: readonly v1.Pod[];
  /** Succeeded Pods that have not been counted yet. */
  readonly newlySucceeded: readonly v1.Pod[];
  readonly newlyFailed: readonly v1.Pod[];
  readonly succeeded: number;
  /** The number of failed Pods that earlier syncs counted. */
  readonly failedBefore: number;
  /** For an indexed Job, the indexes that have succeeded. */
  readonly indexes: ReadonlySet<number>;
  /** The indexes that have failed for good. Undefined without
   *  backoffLimitPerIndex. */
  readonly failedIndexes: ReadonlySet<number> | undefined;
  /** The last failed Pod of each index that will be retried. The Pod is kept
   *  until its replacement exists, because the failure count is stored in the
   *  failed Pod's annotations. */
  readonly retried: ReadonlyMap<number, v1.Pod>;
}

export function tallyOf(job: batchv1.Job, pods: readonly v1.Pod[]): Tally {
  const { spec: { completions }, status } = job;
  const { uncountedTerminatedPods: uncounted = {} } = status;
  const tracked = pods.filter(isTracked);
  const valid = isIndexed(job)
    ? tracked.filter((pod) => indexOf(pod) < (completions ?? 0)) : tracked;
  const newlySucceeded = valid.filter((pod) =>
    pod.status.phase === 'Succeeded');
  const newlyFailed = valid.filter((pod) => hasFailed(job, pod));
  const indexes = indexesIn(status.completedIndexes, completions);
  if (isIndexed(job)) {
    for (const pod of newlySucceeded) indexes.add(indexOf(pod));
  }
  const uids = new Set(tracked.map(({ metadata: { uid } }) => uid));
  const letGo = (counted: readonly string[] = []): number =>
    counted.filter((uid) => !uids.has(uid)).length;
  const active = pods.filter(isActive);
  const failedIndexes = failedIndexesOf(job, newlyFailed);
  return {
    tracked, active, newlySucceeded, newlyFailed, indexes, failedIndexes,
    terminating: pods.filter((pod) => isTerminating(pod) && !isFinished(pod)),
    succeeded: isIndexed(job) ? indexes.size : (status.succeeded ?? 0)
      + letGo(uncounted.succeeded) + newlySucceeded.length,
    failedBefore: (status.failed ?? 0) + letGo(uncounted.failed),
    retried: retriedOf(newlyFailed, failedIndexes,
      new Set([...indexes, ...active.map(indexOf)])),
  };
}

export function isIndexed({ spec }: batchv1.Job): boolean {
  return spec.completionMode === 'Indexed';
}

export function isTracked({ metadata: { finalizers = [] } }: v1.Pod): boolean {
  return finalizers.includes(TRACKING);
}

/** Whether the Job replaces a Pod only after it has fully terminated. */
export function waitsForEnd({ spec }: batchv1.Job): boolean {
  return spec.podReplacementPolicy === 'Failed';
}

/** Whether a Pod counts as failed. A Pod that is being deleted counts as failed
 *  right away, unless the Job's podReplacementPolicy is Failed. */
export function hasFailed(job: batchv1.Job, pod: v1.Pod): boolean {
  const { phase } = pod.status;
  return phase === 'Failed'
    || (phase !== 'Succeeded' && isTerminating(pod) && !waitsForEnd(job));
}

/** Tells whether a failed Pod counts against the Job's limits. */
export function counts(job: batchv1.Job, pod: v1.Pod): boolean {
  return failureMatch(job, pod)?.action !== 'Ignore';
}

// ---- limits by index ----

function failedIndexesOf(
  job: batchv1.Job,
  newlyFailed: readonly v1.Pod[],
): Set<number> | undefined {
  const { spec: { backoffLimitPerIndex: limit, completions }, status } = job;
  if (limit === undefined) return undefined;
  const failed = indexesIn(status.failedIndexes, completions);
  for (const pod of newlyFailed) {
    const action = failureMatch(job, pod)?.action;
    const isLast = action !== 'Ignore' && numberIn(pod, FAILURES) >= limit;
    if (isLast || action === 'FailIndex') failed.add(indexOf(pod));
  }
  return failed;
}

function retriedOf(
  newlyFailed: readonly v1.Pod[],
  failedIndexes: ReadonlySet<number> | undefined,
  settled: ReadonlySet<number>,
): ReadonlyMap<number, v1.Pod> {
  const retried = new Map<number, v1.Pod>();
  if (failedIndexes === undefined) return retried;
  for (const pod of newlyFailed) {
    const index = indexOf(pod);
    if (settled.has(index) || failedIndexes.has(index)) continue;
    const other = retried.get(index);
    const isLater = other === undefined
      || (failuresBefore(other) <= failuresBefore(pod)
        && endOf(pod) >= endOf(other));
    if (isLater) retried.set(index, pod);
  }
  return retried;
}

/** Returns how many earlier Pods with this Pod's index failed, including
 *  ignored failures. */
export function failuresBefore(pod: v1.Pod): number {
  return numberIn(pod, FAILURES) + numberIn(pod, IGNORED);
}

/** Returns the annotations that record on a new Pod how often its index has
 *  failed. */
export function failureCounts(
  job: batchv1.Job,
  replaced: v1.Pod | undefined,
): Readonly<Record<string, string>> {
  if (replaced === undefined) return { [FAILURES]: '0' };
  const isCounted = counts(job, replaced);
  const ignored = numberIn(replaced, IGNORED) + Number(!isCounted);
  return {
    [FAILURES]: String(numberIn(replaced, FAILURES) + Number(isCounted)),
    ...ignored > 0 && { [IGNORED]: String(ignored) },
  };
}

function numberIn({ metadata: { annotations } }: v1.Pod, name: string): number {
  return Number(annotations?.[name] ?? 0) || 0;
}
