// Goes through the rules one after the other, and each leaves fewer nodes.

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
  let left = pod.spec.preemptionPolicy === 'Never' ? []
    : nodes.map((on) => new Emptied(pod, on, budgets))
      .filter(({ isHelp }) => isHelp);
  for (const rule of RULES) {
    const least = Math.min(...left.map(rule));
    left = left.filter((each) => rule(each) === least);
  }
  return left.at(-1)?.loss();
}

const RULES: readonly ((one: Emptied) => number)[] = [
  ({ kept, victims }) => victims.filter((each) => kept.has(each)).length,
  ({ victims }) => Math.max(...victims.map(priority)),
  // Upstream does so, too. No priority is below -2^31, so one more is worse.
  ({ victims }) => victims.reduce((sum, each) => sum + priority(each) + 2 ** 31,
    0),
  ({ victims }) => {
    const top = Math.max(...victims.map(priority));
    return -Math.min(...victims.filter((each) => priority(each) === top)
      .map(begun));
  },
];

const priority = ({ spec }: v1.Pod): number => spec.priority ?? 0;
const begun = ({ status: { startTime } }: v1.Pod): number =>
  (startTime ? parseTime(startTime) : Number.MAX_SAFE_INTEGER);

/** Empties a node of its less important Pods, and lets some return. */
class Emptied {
  readonly isHelp: boolean;
  readonly kept: ReadonlySet<v1.Pod>;
  readonly victims: readonly v1.Pod[];
  readonly #name: NodeName;

  constructor(pod: v1.Pod, on: NodeInfo, budgets: Budgets) {
    this.#name = on.node.metadata.name;
    const lower = [...on.pods].filter((each) => priority(each) < priority(pod))
      .sort((a, b) => priority(b) - priority(a) || begun(a) - begun(b));
    const pods = new Set(on.pods);
    const fits = (): boolean =>
      filter(pod, { node: on.node, pods: [...pods] }) === undefined;
    for (const each of lower) pods.delete(each);
    this.isHelp = fits();
    this.kept = overBudget(lower, budgets);
    const order = [...lower].sort((a, b) =>
      Number(this.kept.has(b)) - Number(this.kept.has(a)));
    this.victims = order.filter((each) => {
      pods.add(each);
      return !fits() && pods.delete(each);
    });
  }

  loss(): Preemption {
    return { nodeName: this.#name, victims: this.victims };
  }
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
