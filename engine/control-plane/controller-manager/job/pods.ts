// Determines which Pods a Job is missing and which are surplus, and builds the
// manifests of new Pods.
// Upstream: manageJob of pkg/controller/job/job_controller.go, and
// indexed_job_utils.go.

import type { Millis } from '../../../kernel/time.ts';
import type * as batchv1 from '../../../machinery/api/batchv1.ts';
import type { New } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { podFrom } from '../pod-control.ts';
import { leastUsefulFirst } from '../replicaset/pod-ranking.ts';
import { endOf, waitAfter } from './backoff.ts';
import { INDEX, indexOf } from './indexes.ts';
import {
  failureCounts, failuresBefore, isIndexed, TRACKING, waitsForEnd,
} from './pod-counts.ts';
import type { Tally } from './pod-counts.ts';

const INDEX_VARIABLE = 'JOB_COMPLETION_INDEX';
/** The longest generateName that leaves room for 5 random characters in a
 *  63-character name. */
const PREFIX_MAX = 58;

/** Counts the Pods that should be active now. */
export function wantedActive(
  { completions, parallelism = 1, suspend }: batchv1.JobSpec,
  { active, succeeded }: Tally,
): number {
  if (suspend === true) return 0;
  if (completions === undefined) {
    // A Job without `completions` creates no more Pods after its first success.
    return succeeded > 0 ? active.length : parallelism;
  }
  return Math.max(0, Math.min(parallelism, completions - succeeded));
}

/** Returns how many Pods the Job is missing, or 0 or less if none. */
export function missingCount(job: batchv1.Job, tally: Tally): number {
  const leaving = waitsForEnd(job) ? tally.terminating.length : 0;
  return wantedActive(job.spec, tally) - leaving - tally.active.length;
}

/** Returns the active Pods to delete: first those with an invalid or duplicate
 *  index, then any others above the desired count. */
export function surplusOf(job: batchv1.Job, tally: Tally): readonly v1.Pod[] {
  const { active } = tally;
  const sorted = leastUsefulFirst(active);
  const needless = isIndexed(job) ? needlessIn(job, sorted) : [];
  const count = active.length - wantedActive(job.spec, tally);
  if (needless.length >= count) return needless;
  const others = sorted.filter((pod) => !needless.includes(pod));
  return [...needless, ...others.slice(0, count - needless.length)];
}

/** Returns the Pods whose index is out of range or duplicated. `sorted` lists
 *  the least useful Pods first. */
function needlessIn(
  { spec: { completions = 0 } }: batchv1.Job,
  sorted: readonly v1.Pod[],
): readonly v1.Pod[] {
  const best = new Map(sorted.map((pod) => [indexOf(pod), pod]));
  return sorted.filter((pod) => {
    const index = indexOf(pod);
    return !(index < completions) || best.get(index) !== pod;
  });
}

/** Lists the first `count` indexes that have no Pod and need one. */
export function missingIndexes(
  job: batchv1.Job,
  { active, terminating, indexes, failedIndexes = new Set() }: Tally,
  count: number,
): readonly number[] {
  const { completions = 0 } = job.spec;
  const present = waitsForEnd(job) ? [...active, ...terminating] : active;
  const taken = new Set(present.map(indexOf));
  const missing: number[] = [];
  for (let i = 0; i < completions && missing.length < count; i += 1) {
    const isSettled = indexes.has(i) || failedIndexes.has(i);
    if (!isSettled && !taken.has(i)) missing.push(i);
  }
  return missing;
}

/** Returns the remaining backoff of one index, for a Job with
 *  backoffLimitPerIndex. */
export function waitOfIndex(
  { retried }: Tally,
  index: number,
  now: Millis,
): Millis {
  const last = retried.get(index);
  return last === undefined ? 0 : waitAfter(
    { failures: failuresBefore(last) + 1, since: endOf(last) }, now);
}

/** Builds a Pod from the Job's template, without a completion index. */
export function plainPod(job: batchv1.Job): New<v1.Pod> {
  const { template } = job.spec;
  const { metadata } = template;
  const others = (metadata.finalizers ?? []).filter((each) =>
    each !== TRACKING);
  return podFrom(job, {
    ...template, metadata: { ...metadata, finalizers: [...others, TRACKING] },
  });
}

/** Adds the completion index to a Pod's name, hostname, labels, annotations and
 *  environment. */
export function podWithIndex(
  job: batchv1.Job,
  pod: New<v1.Pod>,
  index: number,
  { retried }: Tally,
): New<v1.Pod> {
  const { metadata: { name }, spec: { backoffLimitPerIndex } } = job;
  const { metadata, spec } = pod;
  const own = { [INDEX]: String(index) };
  const end = `-${index}-`;
  return {
    ...pod,
    metadata: {
      ...metadata,
      generateName: `${name.slice(0, PREFIX_MAX - end.length)}${end}`,
      labels: { ...metadata.labels, ...own },
      annotations: {
        ...metadata.annotations, ...own,
        ...backoffLimitPerIndex !== undefined
          && failureCounts(job, retried.get(index)),
      },
    },
    spec: {
      ...spec,
      hostname: `${name}-${index}`,
      containers: spec.containers.map(withIndexVariable),
      ...spec.initContainers !== undefined
        && { initContainers: spec.initContainers.map(withIndexVariable) },
    },
  } as New<v1.Pod>;
}

function withIndexVariable(container: v1.Container): v1.Container {
  const { env = [] } = container;
  if (env.some(({ name }) => name === INDEX_VARIABLE)) return container;
  const fieldPath = `metadata.labels['${INDEX}']`;
  return {
    ...container,
    env: [...env, {
      name: INDEX_VARIABLE, valueFrom: { fieldRef: { fieldPath } },
    }],
  };
}
