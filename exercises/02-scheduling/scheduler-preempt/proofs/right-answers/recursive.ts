// Asks for each Pod in turn whether it can stay, by a function that calls
// itself.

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

type Loss = readonly v1.Pod[];

export function choose(
  pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
): Preemption | undefined {
  const { priority = 0, preemptionPolicy } = pod.spec;
  if (preemptionPolicy === 'Never') return undefined;
  const isLower = ({ spec }: v1.Pod): boolean =>
    (spec.priority ?? 0) < priority;
  type Best = (Preemption & { key: string }) | undefined;
  return nodes.reduce<Best>((best, on) => {
    const lower = on.pods.filter(isLower).sort((a, b) =>
      (keyOfPod(a) < keyOfPod(b) ? 1 : -1));
    const others = on.pods.filter((each) => !isLower(each));
    if (filter(pod, { ...on, pods: others }) !== undefined) return best;
    const kept = [...overBudget(lower, budgets)];
    const victims = returning(pod, { ...on, pods: others },
      [...kept, ...lower.filter((each) => !kept.includes(each))]);
    const key = keyOfLoss(victims, kept);
    return best === undefined || key < best.key
      ? { nodeName: on.node.metadata.name, victims, key } : best;
  }, undefined);
}

function returning(pod: v1.Pod, on: NodeInfo, [first, ...rest]: Loss): Loss {
  if (first === undefined) return [];
  const more = { ...on, pods: [...on.pods, first] };
  return filter(pod, more) === undefined ? returning(pod, more, rest)
    : [first, ...returning(pod, on, rest)];
}

/** Texts of equal length are in the order of their numbers. */
function digits(value: number): string {
  return String(value + 10 ** 14).padStart(16, '0');
}

/** Gives more important Pods a larger text, and among equals older ones. */
function keyOfPod({ spec, status: { startTime } }: v1.Pod): string {
  const age = startTime === undefined ? 0 : 10 ** 13 - parseTime(startTime);
  return digits(spec.priority ?? 0) + digits(age);
}

function keyOfLoss(victims: Loss, kept: Loss): string {
  const top = victims.map(keyOfPod).sort().at(-1) ?? '';
  const sum = victims.reduce((all, { spec }) => all + (spec.priority ?? 0), 0);
  return digits(victims.filter((each) => kept.includes(each)).length)
    + top.slice(0, 16) + digits(victims.length) + digits(sum) + top.slice(16);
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
