// Computes the replica count for one metric: the current count multiplied by
// the ratio of actual to target usage.
// Upstream: pkg/controller/podautoscaler/replica_calculator.go and
// metrics/utilization.go. The results and messages match upstream's.

import { conditionOf } from '../../../machinery/api/conditions.ts';
import type { Millis } from '../../../machinery/api/meta.ts';
import { isSidecar, isTerminating, podRequests }
  from '../../../machinery/api/pods.ts';
import { milliValue } from '../../../machinery/api/quantity.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as v1 from '../../../machinery/api/v1.ts';

/** The measured usage of one resource by a Pod or one of its containers. */
export interface PodMetric {
  /** The end of the measurement window, in ms since the Unix epoch. */
  readonly at: Millis;
  readonly windowMs: Millis;
  /** The usage in milli-units, such as millicores. */
  readonly value: number;
}

/** Metrics keyed by Pod name. */
export type PodMetrics = ReadonlyMap<string, PodMetric>;

/** The fractions by which usage may deviate from its target without causing
 *  scaling. */
export interface Tolerances {
  readonly scaleDown: number;
  readonly scaleUp: number;
}

export interface ReplicaQuery {
  /** The Pods that match the target's selector. */
  readonly pods: readonly v1.Pod[];
  readonly metrics: PodMetrics;
  /** The resource name: 'cpu' or 'memory'. */
  readonly resource: string;
  /** The container to measure. If absent, all containers are summed. */
  readonly container?: string | undefined;
  /** The target's current spec.replicas. */
  readonly replicas: number;
  /** The target usage: a percentage of the request, or milli-units per Pod. */
  readonly target:
    | { readonly utilization: number } | { readonly value: number };
  readonly tolerances: Tolerances;
  /** The current time, in ms since the Unix epoch. */
  readonly now: Millis;
  /** The CPU initialization period. For this long after a Pod starts, a CPU
   *  sample counts only if the Pod was ready when it was taken. */
  readonly initializationMs: Millis;
  /** A Pod that became unready within this time of starting is treated as never
   *  having been ready. */
  readonly readinessDelayMs: Millis;
}

export interface Proposal {
  readonly replicas: number;
  /** The average usage per Pod, in milli-units. */
  readonly value: number;
  /** Usage as a percentage of the request. Absent if the target is an absolute
   *  value. */
  readonly utilization?: number;
}

/** Amounts in milli-units, keyed by Pod name. */
type Amounts = Map<string, number>;

interface Usage extends Omit<Proposal, 'replicas'> {
  /** Usage divided by target. A ratio above 1 means there are too few Pods. */
  readonly ratio: number;
}

/** Computes the desired replica count, or returns an error message. */
export function replicasFor(question: ReplicaQuery): Proposal | string {
  const { pods, metrics, replicas, tolerances, target } = question;
  if (pods.length === 0) {
    return 'no pods returned by selector while calculating replica count';
  }
  const { ready, unready, missing, ignored } = groupsOf(question);
  const left = new Set([...unready, ...ignored]);
  const amounts: Amounts = new Map([...metrics]
    .filter(([name]) => !left.has(name))
    .map(([name, { value }]) => [name, value]));
  if (amounts.size === 0) {
    return 'did not receive metrics for targeted pods (pods might be unready)';
  }
  const requests = 'utilization' in target ? requestsOf(question) : new Map();
  if (typeof requests === 'string') return requests;
  const usage = usageOf(amounts, requests, target);
  if (typeof usage === 'string') return usage;
  const { ratio, ...measured } = usage;
  const stay = { ...measured, replicas };
  const waitsForUnready = unready.length > 0 && ratio > 1;
  // #region ratio
  if (!waitsForUnready && missing.length === 0) {
    return isWithin(ratio, tolerances) ? stay
      : { ...measured, replicas: Math.ceil(ratio * ready) };
  }
  // #endregion ratio
  for (const name of ratio === 1 ? [] : missing) {
    amounts.set(name, ratio > 1 ? 0 : fullUse(requests.get(name) ?? 0, target));
  }
  for (const name of waitsForUnready ? unready : []) amounts.set(name, 0);
  const guessed = usageOf(amounts, requests, target);
  if (typeof guessed === 'string') return guessed;
  const wanted = Math.ceil(guessed.ratio * amounts.size);
  // The usage assumed for Pods without metrics may reduce the size of a change,
  // but must never reverse its direction.
  const isTurned = (guessed.ratio - 1) * (ratio - 1) < 0
    || (guessed.ratio - 1) * (wanted - replicas) < 0;
  return isTurned || isWithin(guessed.ratio, tolerances) ? stay
    : { ...measured, replicas: wanted };
}

function isWithin(
  ratio: number,
  { scaleDown, scaleUp }: Tolerances,
): boolean {
  return 1 - scaleDown <= ratio && ratio <= 1 + scaleUp;
}

/** Returns the conservative usage to assume for a Pod without metrics when
 *  scaling down. */
function fullUse(request: number, target: ReplicaQuery['target']): number {
  return 'value' in target ? target.value
    : Math.trunc(request * Math.max(100, target.utilization) / 100);
}

function usageOf(
  amounts: Amounts,
  requests: Amounts,
  target: ReplicaQuery['target'],
): Usage | string {
  if ('value' in target) {
    const value = Math.trunc(sum([...amounts.values()]) / amounts.size);
    return { ratio: value / target.value, value };
  }
  const known = [...amounts.keys()].filter((name) => requests.has(name));
  const used = sum(known.map((name) => amounts.get(name)!));
  const requested = sum(known.map((name) => requests.get(name)!));
  if (requested === 0) return 'no metrics returned matched known pods';
  const utilization = Math.trunc(used * 100 / requested);
  return {
    ratio: utilization / target.utilization,
    value: Math.trunc(used / known.length),
    utilization,
  };
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

interface Groups {
  /** Number of Pods whose metrics count. */
  readonly ready: number;
  /** Pods that are still starting, so their usage is not representative. */
  readonly unready: readonly string[];
  readonly missing: readonly string[];
  /** Pods that are terminating or have failed. */
  readonly ignored: readonly string[];
}

function groupsOf(question: ReplicaQuery): Groups {
  const groups = {
    ready: 0, unready: [] as string[], missing: [] as string[],
    ignored: [] as string[],
  };
  for (const pod of question.pods) {
    const { metadata: { name }, status: { phase } } = pod;
    const metric = question.metrics.get(name);
    if (isTerminating(pod) || phase === 'Failed') groups.ignored.push(name);
    else if (phase === 'Pending') groups.unready.push(name);
    else if (metric === undefined) groups.missing.push(name);
    else if (question.resource === 'cpu' && isStarting(pod, metric, question)) {
      groups.unready.push(name);
    } else groups.ready += 1;
  }
  return groups;
}

/** Whether a Pod's CPU sample may reflect startup cost instead of load. */
function isStarting(
  pod: v1.Pod,
  metric: PodMetric,
  { now, initializationMs, readinessDelayMs }: ReplicaQuery,
): boolean {
  const ready = conditionOf(pod, 'Ready');
  const { startTime } = pod.status;
  if (ready === undefined || !startTime) return true;
  const startedAt = parseTime(startTime);
  const changedAt = parseTime(ready.lastTransitionTime ?? '');
  const isUnready = ready.status === 'False';
  return startedAt + initializationMs > now
    ? isUnready || metric.at < changedAt + metric.windowMs
    : isUnready && startedAt + readinessDelayMs > changedAt;
}

/** Returns each Pod's request in milli-units, or an error message if a Pod
 *  lacks one. */
function requestsOf(
  { pods, resource, container }: ReplicaQuery,
): Amounts | string {
  const requests: Amounts = new Map();
  for (const pod of pods) {
    const request = requestOf(pod, resource, container);
    if (typeof request === 'string') return `${request} ${pod.metadata.name}`;
    requests.set(pod.metadata.name, request);
  }
  return requests;
}

function requestOf(
  pod: v1.Pod,
  resource: string,
  container: string | undefined,
): number | string {
  const { containers, initContainers = [], resources } = pod.spec;
  if (container === undefined && resources?.requests !== undefined) {
    return podRequests(pod)[resource]
      ?? `missing pod-level request for ${resource} in Pod`;
  }
  const counted = [...containers, ...initContainers.filter(isSidecar)]
    .filter(({ name }) => container === undefined || container === name);
  let total = 0;
  for (const { name, resources: own } of counted) {
    const request = own?.requests?.[resource];
    if (request === undefined) {
      return `missing request for ${resource} in container ${name} of Pod`;
    }
    total += milliValue(request);
  }
  return counted.length > 0 ? total
    : `container ${container} not found in Pod`;
}
