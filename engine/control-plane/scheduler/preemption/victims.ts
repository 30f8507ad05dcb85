// Selects the Pods to preempt on one node. It starts with all lower-priority
// Pods, then spares those that the new Pod can fit alongside.
// Upstream: pkg/scheduler/framework/plugins/defaultpreemption
// (SelectVictimsOnNode, filterPodsWithPDBViolation).

import type { PodDisruptionBudget } from '../../../machinery/api/policyv1.ts';
import { matches } from '../../../machinery/api/selectors.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type { FilterCycle, Rejection } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PodInfo } from '../pod-info.ts';
import { withNode } from '../what-if-snapshot.ts';

/** A node on which preemption would work, and what it would cost. */
export interface Candidate {
  readonly nodeName: string;
  /** The Pods to evict, highest priority first. */
  readonly victims: readonly PodInfo[];
  /** The number of victims whose eviction would violate a
   *  PodDisruptionBudget. */
  readonly violations: number;
}

const NO_VICTIMS: Rejection = {
  plugin: 'DefaultPreemption',
  reasons: ['No preemption victims found for incoming pod'],
  isResolvable: false,
};

// #region select-victims
/** Removes all lower-priority Pods, then adds them back one by one, highest
 *  priority first, as long as the new Pod still fits. */
export function selectVictims(
  pod: PodInfo,
  node: NodeInfo,
  cycle: FilterCycle,
  budgets: readonly PodDisruptionBudget[],
): Candidate | Rejection {
  const lower = [...node.pods].filter(({ priority }) =>
    priority < pod.priority);
  if (lower.length === 0) return NO_VICTIMS;
  const emptier = node.copy();
  const snapshot = withNode(cycle.snapshot, node, emptier);
  for (const { uid } of lower) emptier.remove(uid);
  const obstacle = cycle.check(pod, emptier, snapshot);
  if (obstacle !== undefined) return obstacle;
  lower.sort(byImportance);
  const protectedPods = overBudget(lower, budgets);
  const victims = new Set<PodInfo>();
  for (const each of [
    ...protectedPods, ...lower.filter((one) => !protectedPods.has(one)),
  ]) {
    emptier.add(each);
    if (cycle.check(pod, emptier, snapshot) === undefined) continue;
    emptier.remove(each.uid);
    victims.add(each);
  }
  // There is always a victim at this point, unless a custom filter gives
  // inconsistent answers.
  if (victims.size === 0) return NO_VICTIMS;
  return {
    nodeName: node.name,
    victims: lower.filter((each) => victims.has(each)),
    violations: [...protectedPods].filter((each) => victims.has(each)).length,
  };
}
// #endregion select-victims

/** Orders Pods by higher priority, then by earlier start time. */
function byImportance(a: PodInfo, b: PodInfo): number {
  return b.priority - a.priority || startOf(a) - startOf(b);
}

/** Returns a Pod's start time. A Pod that has not started counts as the
 *  newest. */
export function startOf({ pod: { status } }: PodInfo): number {
  return status?.startTime === undefined
    ? Number.MAX_SAFE_INTEGER : parseTime(status.startTime);
}

/** Returns the Pods whose eviction would exceed a PodDisruptionBudget. */
function overBudget(
  pods: readonly PodInfo[],
  budgets: readonly PodDisruptionBudget[],
): ReadonlySet<PodInfo> {
  const left = budgets.map(({ status }) => status.disruptionsAllowed ?? 0);
  const over = new Set<PodInfo>();
  for (const info of pods) {
    const { pod } = info;
    for (const [i, budget] of budgets.entries()) {
      if (!isKeptBy(pod, budget)) continue;
      left[i]! -= 1;
      if (left[i]! < 0) over.add(info);
    }
  }
  return over;
}

/** Whether evicting the Pod counts against the PDB. In preemption, unlike in
 *  the Eviction API, an empty selector matches no Pods. Pods listed in
 *  status.disruptedPods have already been counted. */
function isKeptBy(
  pod: PodInfo['pod'],
  { metadata, spec: { selector }, status }: PodDisruptionBudget,
): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector ?? {};
  const isEmpty =
    Object.keys(matchLabels).length + matchExpressions.length === 0;
  return !isEmpty && metadata.namespace === pod.metadata.namespace
    && matches(selector, pod)
    && status.disruptedPods?.[pod.metadata.name] === undefined;
}
