// Computes how long a Job waits after failures before it creates the next Pod.
// Upstream: pkg/controller/job/backoff_utils.go.

import type { Millis } from '../../../kernel/time.ts';
import { conditionOf } from '../../../machinery/api/conditions.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { doubled } from '../../../machinery/base/backoff.ts';

const BACKOFF_FIRST_MS: Millis = 10_000;
const BACKOFF_MAX_MS: Millis = 600_000;

/** The number of consecutive failures, and the time of the last one. */
export interface Backoff {
  readonly failures: number;
  readonly since: Millis;
}

/** Updates the backoff with the Pods that have finished since `before`. A
 *  success resets all earlier failures. */
export function backoffAfter(
  before: Backoff | undefined,
  newlySucceeded: readonly v1.Pod[],
  newlyFailed: readonly v1.Pod[],
): Backoff | undefined {
  const success = Math.max(-Infinity, ...newlySucceeded.map(endOf));
  const failures = newlyFailed.map(endOf).filter((end) => end > success);
  if (newlySucceeded.length > 0) before = undefined;
  return failures.length === 0 ? before : {
    failures: (before?.failures ?? 0) + failures.length,
    since: Math.max(...failures),
  };
}

/** Returns the time at which a Pod finished, as far as its status shows. */
export function endOf(pod: v1.Pod): Millis {
  const { metadata, status: { containerStatuses = [] } } = pod;
  const ends = containerStatuses.map(({ state }) =>
    state?.terminated?.finishedAt);
  // Undefined values sort to the end, so after reversing, `last` is undefined
  // if any container is still running.
  const [last] = ends.toSorted().reverse();
  if (last !== undefined) return parseTime(last);
  const ready = conditionOf(pod, 'Ready');
  if (ready?.status === 'False' && ready.lastTransitionTime !== undefined) {
    return parseTime(ready.lastTransitionTime);
  }
  const {
    deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp,
  } = metadata;
  return deletionTimestamp === undefined ? parseTime(creationTimestamp)
    : parseTime(deletionTimestamp) - deletionGracePeriodSeconds * 1_000;
}

/** Returns the remaining delay before the Job may create its next Pod. */
export function waitAfter(backoff: Backoff | undefined, now: Millis): Millis {
  if (backoff === undefined) return 0;
  const pause = doubled(
    BACKOFF_FIRST_MS, backoff.failures - 1, BACKOFF_MAX_MS,
  );
  return Math.max(0, backoff.since + pause - now);
}
