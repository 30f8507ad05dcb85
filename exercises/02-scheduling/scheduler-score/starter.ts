// Stage two of the scheduler. Your filter says which nodes may take a Pod; now
// say how good each of them is. The harness weighs your numbers, adds them up
// and binds the Pod to the node with the highest sum. Stage one stands below.
// Real thing: pkg/scheduler/framework/plugins. There Pods spread over zones,
// too, and three more plugins have a say.

import type { NodeName, v1 } from '#engine';
import { allocatable, controllerOf, isActive, preferredWeight } from '#engine';
import { crowding, UNSAID } from './contract.ts';
import type { NodeInfo, Scores } from './contract.ts';

// ---- stage two: which node is best ----

/** Gives four numbers to each node that may take the Pod. */
export function scores(
  pod: v1.Pod,
  feasible: readonly NodeInfo[],
): ReadonlyMap<NodeName, Scores> {
  return new Map(feasible.map((info) => [info.node.metadata.name, {
    NodeResourcesFit: free(pod, info),
    TaintToleration: unspoilt(pod, info, feasible),
    NodeAffinity: liked(pod, info, feasible),
    PodTopologySpread: apart(pod, info, feasible),
  }]));
}

/** Says how much of cpu and memory would be left with the Pod there, in
 *  percent. */
function free(pod: v1.Pod, { node, pods }: NodeInfo): number {
  const has = allocatable(node);
  const shares = (['cpu', 'memory'] as const).map((resource) => {
    const total = has[resource] ?? 0;
    // TODO 1: who has booked how much? See podRequests, and UNSAID.
    const booked = total;
    void [pod, pods, UNSAID];
    return Math.floor((total - booked) * 100 / total);
  });
  return Math.floor((shares[0]! + shares[1]!) / 2);
}

type Among = readonly NodeInfo[];

function unspoilt(pod: v1.Pod, on: NodeInfo, among: Among): number {
  // TODO 2: count soft taints here, and where there are most.
  void [pod, on, among];
  return 0;
}

function liked(pod: v1.Pod, on: NodeInfo, among: Among): number {
  // TODO 3: preferredWeight(pod, node) adds up the weights of one node.
  void [pod, on, among, preferredWeight];
  return 0;
}

function apart(pod: v1.Pod, on: NodeInfo, among: Among): number {
  // TODO 4: who of on.pods is a sibling? Then compare the crowding.
  void [pod, on, among, controllerOf, isActive, crowding];
  return 0;
}

// ---- stage one: which nodes may ----

export * from '../scheduler-filter/solution.ts';
