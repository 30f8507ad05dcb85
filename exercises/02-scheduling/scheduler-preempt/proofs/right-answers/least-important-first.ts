// Sends Pods away in thought, the least important first, until there is room.
// Then it takes back who need not have gone.

import type { ComponentContext, NodeName, v1 } from '#engine';
import {
  allocatable, controllerOf, findUntolerated, fitsNode, hostPorts, isActive,
  isFinished, podRequests, portsClash, preferredWeight,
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
  return nodes.flatMap((on) => lossOf(pod, on, budgets) ?? [])
    .sort((a, b) => a.violations - b.violations || a.top - b.top
      || a.victims.length - b.victims.length || a.sum - b.sum
      // Dates as text are in order, too.
      || (a.since < b.since ? 1 : a.since > b.since ? -1 : 0))[0];
}

const NOT_YET = '9999';

function since({ status }: v1.Pod): string {
  return status.startTime ?? NOT_YET;
}

function lossOf(pod: v1.Pod, on: NodeInfo, budgets: Budgets) {
  const fits = (without: readonly v1.Pod[]): boolean => filter(pod, {
    ...on, pods: on.pods.filter((each) => !without.includes(each)),
  }) === undefined;
  const lower = on.pods
    .filter(({ spec }) => spec.priority! < pod.spec.priority!)
    .sort((a, b) => b.spec.priority! - a.spec.priority!
      || (since(a) < since(b) ? -1 : 1));
  const kept = overBudget(lower, budgets);
  const queue = [...kept, ...lower.filter((each) => !kept.has(each))];
  let victims: v1.Pod[] = [];
  while (!fits(victims)) {
    const next = queue.pop();
    if (next === undefined) return undefined;
    victims = [next, ...victims];
  }
  for (const each of victims) {
    const fewer = victims.filter((one) => one !== each);
    if (fits(fewer)) victims = fewer;
  }
  const top = Math.max(...victims.map(({ spec }) => spec.priority!));
  return {
    nodeName: on.node.metadata.name, victims, top,
    violations: victims.filter((each) => kept.has(each)).length,
    sum: victims.reduce((all, { spec }) => all + spec.priority!, 0),
    since: victims.filter(({ spec }) => spec.priority === top)
      .map(since).sort()[0]!,
  };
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
