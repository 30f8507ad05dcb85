// Computes four scores for each node that passed the filter, as the real
// scheduler's plugins do.
// Real thing: pkg/scheduler/framework/plugins. The real scheduler also spreads
// Pods across zones, and has three more scoring plugins.

import type { NodeName, v1 } from '#engine';
import {
  allocatable, controllerOf, isActive, isFinished, podRequests, preferredWeight,
} from '#engine';
import { crowding, UNSAID } from './contract.ts';
import type { NodeInfo, Scores } from './contract.ts';
import { isTolerated } from '../scheduler-filter/solution.ts';

// ---- stage two: which node is best ----

// #region scores
export function scores(
  pod: v1.Pod,
  feasible: readonly NodeInfo[],
): ReadonlyMap<NodeName, Scores> {
  const taints = feasible.map(({ node }) => softTaints(pod, node));
  const wishes = feasible.map(({ node }) => preferredWeight(pod, node));
  const crowds = feasible.map(({ pods }) =>
    crowding(siblings(pod, pods), feasible.length));
  const worst = Math.max(...crowds);
  return new Map(feasible.map((info, i) => [info.node.metadata.name, {
    TaintToleration: 100 - percent(taints[i]!, Math.max(...taints)),
    NodeAffinity: percent(wishes[i]!, Math.max(...wishes)),
    PodTopologySpread:
      percent(worst + Math.min(...crowds) - crowds[i]!, worst),
    NodeResourcesFit: free(pod, info),
  }]));
}
// #endregion scores

/** Returns `part` as a percentage of `whole`, rounded down like upstream's
 *  integer division. */
function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.floor(part * 100 / whole);
}

function softTaints(pod: v1.Pod, { spec }: v1.Node): number {
  return (spec.taints ?? []).filter((taint) =>
    taint.effect === 'PreferNoSchedule' && !isTolerated(pod, taint)).length;
}

/** Counts the Pods that have the same controller as `pod`, skipping finished
 *  and terminating ones. */
function siblings(pod: v1.Pod, pods: readonly v1.Pod[]): number {
  const controller = controllerOf(pod)?.uid;
  if (controller === undefined) return 0;
  return pods.filter((other) =>
    isActive(other) && controllerOf(other)?.uid === controller).length;
}

// #region free
/** The average percentage of cpu and memory left after adding the Pod. */
function free(pod: v1.Pod, { node, pods }: NodeInfo): number {
  const has = allocatable(node);
  const all = [pod, ...pods.filter((other) => !isFinished(other))];
  const shares = (['cpu', 'memory'] as const).map((resource) => {
    let booked = 0;
    for (const each of all) booked += podRequests(defaulted(each))[resource]!;
    const total = has[resource] ?? 0;
    return percent(Math.max(0, total - booked), total);
  });
  return Math.floor((shares[0]! + shares[1]!) / 2);
}
// #endregion free

/** Returns a copy of the Pod in which missing requests are filled in with the
 *  defaults in `UNSAID`. */
function defaulted(pod: v1.Pod): v1.Pod {
  const filled = (container: v1.Container): v1.Container => {
    const { resources } = container;
    const requests = { ...UNSAID, ...resources?.requests };
    return { ...container, resources: { ...resources, requests } };
  };
  const { containers, initContainers = [] } = pod.spec;
  return {
    ...pod, spec: {
      ...pod.spec, containers: containers.map(filled),
      initContainers: initContainers.map(filled),
    },
  };
}

// ---- stage one: which nodes may ----

export * from '../scheduler-filter/solution.ts';
