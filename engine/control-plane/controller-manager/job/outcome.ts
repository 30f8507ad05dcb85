// Decides whether a Job has completed or failed, and why.
// Upstream: pkg/controller/job/{job_controller,success_policy}.go. The rules,
// reasons and order match upstream's.

import type { Millis } from '../../../kernel/time.ts';
import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import { conditionOf } from '../../../machinery/api/conditions.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { failureMatch } from './failure-policy.ts';
import { indexesIn } from './indexes.ts';
import { counts, hasFailed, isIndexed } from './pod-counts.ts';
import type { Tally } from './pod-counts.ts';

export interface JobOutcome {
  readonly type: 'Complete' | 'Failed';
  readonly reason: string;
  readonly message: string;
}

/** Returns 'Complete' or 'Failed', or undefined if the Job has not finished. */
export function outcomeOf(job: batchv1.Job): JobOutcome['type'] | undefined {
  return (['Complete', 'Failed'] as const).find((type) =>
    conditionOf(job, type)?.status === 'True');
}

/** For each outcome, the condition that a Job gets first, while some of its
 *  Pods are still running. */
export const INTERIM = {
  Complete: 'SuccessCriteriaMet', Failed: 'FailureTarget',
} as const satisfies Record<JobOutcome['type'], string>;

/** Returns the Job's outcome and its reason, or undefined if it should keep
 *  running. `now` is wall-clock time. */
export function verdictOn(
  job: batchv1.Job,
  pods: readonly v1.Pod[],
  tally: Tally,
  now: Millis,
): JobOutcome | undefined {
  for (const type of ['Complete', 'Failed'] as const) {
    const { status, reason = '', message = '' }
      = conditionOf(job, INTERIM[type]) ?? {};
    if (status === 'True') return { type, reason, message };
  }
  return byFailure(job, pods, tally) ?? byDeadline(job, now)
    ?? byIndexes(job, tally) ?? bySuccess(job, tally);
}

function failed(reason: string, message: string): JobOutcome {
  return { type: 'Failed', reason, message };
}

function byFailure(
  job: batchv1.Job,
  pods: readonly v1.Pod[],
  { failedBefore, newlyFailed, active }: Tally,
): JobOutcome | undefined {
  for (const pod of job.spec.podFailurePolicy === undefined ? [] : pods) {
    const match = hasFailed(job, pod) ? failureMatch(job, pod) : undefined;
    if (match?.action === 'FailJob') {
      return failed('PodFailurePolicy', match.message);
    }
  }
  const { backoffLimit = 6 } = job.spec;
  const failures = failedBefore
    + newlyFailed.filter((pod) => counts(job, pod)).length;
  return failures > backoffLimit || hasRestartedTooOften(job, active)
    ? failed('BackoffLimitExceeded',
      'Job has reached the specified backoff limit') : undefined;
}

/** Whether container restarts have reached backoffLimit. Restarts count only
 *  under restartPolicy OnFailure, where a failure restarts the container
 *  instead of creating a new Pod. */
function hasRestartedTooOften(
  { spec: { template, backoffLimit = 6 } }: batchv1.Job,
  active: readonly v1.Pod[],
): boolean {
  if (template.spec.restartPolicy !== 'OnFailure') return false;
  const restarts = active.flatMap(({ status }) => [
    ...status.initContainerStatuses ?? [], ...status.containerStatuses ?? [],
  ]).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);
  return backoffLimit === 0 ? restarts > 0 : restarts >= backoffLimit;
}

function byDeadline(
  { spec: { activeDeadlineSeconds, suspend }, status }: batchv1.Job,
  now: Millis,
): JobOutcome | undefined {
  const { startTime } = status;
  if (activeDeadlineSeconds === undefined || startTime === undefined
    || suspend === true) return undefined;
  return now - parseTime(startTime) < activeDeadlineSeconds * 1_000 ? undefined
    : failed('DeadlineExceeded',
      'Job was active longer than specified deadline');
}

function byIndexes(
  { spec: { maxFailedIndexes = Infinity, completions = 0 } }: batchv1.Job,
  { indexes, failedIndexes }: Tally,
): JobOutcome | undefined {
  const count = failedIndexes?.size ?? 0;
  if (count > maxFailedIndexes) {
    return failed('MaxFailedIndexesExceeded',
      'Job has exceeded the specified maximal number of failed indexes');
  }
  return count > 0 && count + indexes.size >= completions
    ? failed('FailedIndexes', 'Job has failed indexes') : undefined;
}

function bySuccess(job: batchv1.Job, tally: Tally): JobOutcome | undefined {
  const { completions, successPolicy: { rules = [] } = {} } = job.spec;
  const rule = isIndexed(job) ? rules.findIndex((each) =>
    isMet(each, tally.indexes, completions)) : -1;
  if (rule >= 0) {
    return {
      type: 'Complete', reason: 'SuccessPolicy',
      message: `Matched rules at index ${rule}`,
    };
  }
  const isComplete = completions === undefined
    ? tally.succeeded > 0 && tally.active.length === 0
    : tally.succeeded >= completions;
  return isComplete ? {
    type: 'Complete', reason: 'CompletionsReached',
    message: 'Reached expected number of succeeded pods',
  } : undefined;
}

/** Whether a successPolicy rule is met. If the rule has succeededCount, at
 *  least that many of its indexes must have succeeded. Otherwise all of them
 *  must have. */
function isMet(
  { succeededIndexes, succeededCount }: batchv1.SuccessPolicyRule,
  succeeded: ReadonlySet<number>,
  completions: number | undefined,
): boolean {
  if (succeeded.size === 0) return false;
  if (succeededIndexes === undefined) {
    return succeeded.size >= (succeededCount ?? Infinity);
  }
  const named = indexesIn(succeededIndexes, completions);
  const count = [...named].filter((index) => succeeded.has(index)).length;
  return named.size > 0 && count >= (succeededCount ?? named.size);
}
