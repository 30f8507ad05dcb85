// Tries every group of less important Pods and takes the one that hurts least.

import type { ComponentContext, NodeName, v1 } from '#engine';
import {
  allocatable, controllerOf, findUntolerated, fitsNode, hostPorts, isActive,
  isFinished, parseTime, podRequests, portsClash, preferredWeight,
} from '#engine';
import {
  crowding, overBudget, REASON, runLoop, withUnsaid,
} from '../../contract.ts';
import type { Budgets, NodeInfo, Preemption, Scores } from '../../contract.ts';

// ---- stage four: preemption ----

export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  if (pod.spec.preemptionPolicy === 'Never') return undefined;
  const priority = pod.spec.priority ?? 0;
  const found: { nodeName: string; victims: v1.Pod[]; harm: number[] }[] = [];
  for (const on of nodes) {
    const lower = on.pods.filter(({ spec }) => (spec.priority ?? 0) < priority);
    for (const victims of groupsOf(lower)) {
      const stay = on.pods.filter((each) => !victims.includes(each));
      if (filter(pod, { ...on, pods: stay }) !== undefined) continue;
      const harm = harmOf(victims, budgets);
      found.push({ nodeName: on.node.metadata.name, victims, harm });
    }
  }
  found.sort((a, b) => compare(a.harm, b.harm));
  return found[0];
}

function groupsOf(pods: readonly v1.Pod[]): v1.Pod[][] {
  return pods.reduce<v1.Pod[][]>((groups, pod) =>
    [...groups, ...groups.map((group) => [...group, pod])], [[]]);
}

function harmOf(victims: readonly v1.Pod[], budgets: Budgets): number[] {
  const top = Math.max(...victims.map(({ spec }) => spec.priority ?? 0));
  const oldest = victims.filter(({ spec }) => (spec.priority ?? 0) === top)
    .map(({ status: { startTime } }) =>
      (startTime === undefined ? Infinity : parseTime(startTime)));
  return [
    overBudget(victims, budgets).size, top, victims.length,
    victims.reduce((sum, { spec }) => sum + (spec.priority ?? 0), 0),
    -Math.min(...oldest),
  ];
}

function compare(a: readonly number[], b: readonly number[]): number {
  for (const [i, one] of a.entries()) if (one !== b[i]) return one - b[i]!;
  return 0;
}

// ---- stage three: the loop ----

export function run(ctx: ComponentContext): Promise<void> {
  return runLoop(ctx, { filter, scores });
}

// ---- stage two: which node is best ----

export function scores(
  pod: v1.Pod, feasible: readonly NodeInfo[],
): ReadonlyMap<NodeName, Scores> {
  const taints = feasible.map(({ node }) => (node.spec.taints ?? [])
    .filter((taint) => isKeptOff(pod, [taint], ['PreferNoSchedule'])).length);
  const wishes = feasible.map(({ node }) => preferredWeight(pod, node));
  const owner = controllerOf(pod)?.uid;
  const crowds = feasible.map((on) => crowding(on.pods.filter((each) =>
    owner !== undefined && isActive(each) && controllerOf(each)?.uid === owner)
    .length, feasible.length));
  const worst = Math.max(...crowds);
  return new Map(feasible.map((info, i) => [info.node.metadata.name, {
    TaintToleration: 100 - percent(taints[i]!, Math.max(...taints)),
    NodeAffinity: percent(wishes[i]!, Math.max(...wishes)),
    PodTopologySpread:
      percent(worst + Math.min(...crowds) - crowds[i]!, worst),
    NodeResourcesFit: free(pod, info),
  }]));
}

function percent(part: number, whole: number): number {
  return whole === 0 ? 0 : Math.floor(part * 100 / whole);
}

function free(pod: v1.Pod, on: NodeInfo): number {
  const has = allocatable(on.node);
  const all = [pod, ...on.pods.filter((each) => !isFinished(each))]
    .map((each) => podRequests(withUnsaid(each)));
  const shares = ['cpu', 'memory'].map((name) => {
    const total = has[name] ?? 0;
    const booked = all.reduce((sum, each) => sum + each[name]!, 0);
    return percent(Math.max(0, total - booked), total);
  });
  return Math.floor((shares[0]! + shares[1]!) / 2);
}

// ---- stage one: which nodes may ----

const CORDON: v1.Taint =
  { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

export function filter(pod: v1.Pod, on: NodeInfo): string | undefined {
  const { spec } = on.node;
  const there = on.pods.filter((each) => !isFinished(each));
  if (spec.unschedulable && isKeptOff(pod, [CORDON])) return REASON.cordoned;
  if (isKeptOff(pod, spec.taints)) return REASON.tainted;
  if (!fitsNode(pod, on.node)) return REASON.mismatch;
  const isTaken = hostPorts(pod).some((port) =>
    there.flatMap(hostPorts).some((other) => portsClash(port, other)));
  if (isTaken) return REASON.portTaken;
  const has = allocatable(on.node);
  if ((there.length + 1) * 1000 > (has['pods'] ?? 0)) return REASON.tooManyPods;
  const lacking = Object.entries(podRequests(pod)).find(([name, asked]) => {
    const booked = there.reduce((sum, each) =>
      sum + (podRequests(each)[name] ?? 0), 0);
    return asked > 0 && booked + asked > (has[name] ?? 0);
  });
  return lacking && REASON.insufficient(lacking[0]);
}

function isKeptOff(
  { spec: { tolerations = [] } }: v1.Pod, taints: readonly v1.Taint[] = [],
  effects = ['NoSchedule', 'NoExecute'],
): boolean {
  return findUntolerated(taints, tolerations, effects) !== undefined;
}
