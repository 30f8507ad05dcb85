// Gives each Pod a task of its own, which lives until the Pod has a node. One
// after the other they get the turn to choose, the most urgent first.

import type { ComponentContext, Informer, NodeName, v1 } from '#engine';
import {
  allocatable, controllerOf, findUntolerated, fitsNode, hostPorts, isActive,
  isFinished, keyOf, nodes, podRequests, pods, portsClash, preferredWeight,
} from '#engine';
import {
  bestOf, crowding, REASON, tellPlaced, tellRefused, withUnsaid,
} from '../../contract.ts';
import type { NodeInfo, Scores } from '../../contract.ts';

interface Turn {
  readonly pod: v1.Pod;
  go(): void;
}

class Harbour {
  readonly ctx: ComponentContext;
  readonly nodes: Informer<v1.Node>;
  readonly pods: Informer<v1.Pod>;
  readonly tasks = new Set<string>();
  readonly seats = new Map<string, NodeName>();
  #queue: Turn[] = [];
  #sleepers: (() => void)[] = [];
  #isOpen = false;

  constructor(ctx: ComponentContext) {
    this.ctx = ctx;
    this.nodes = ctx.informer(nodes);
    this.pods = ctx.informer(pods);
  }

  /** Resolves when something has changed. */
  news(): Promise<void> {
    return new Promise((resolve) => this.#sleepers.push(resolve));
  }

  wake(): void {
    const sleepers = this.#sleepers;
    this.#sleepers = [];
    for (const each of sleepers) each();
  }

  /** Resolves when it is the Pod's turn to choose. */
  turn(pod: v1.Pod): Promise<void> {
    return new Promise((resolve) => {
      this.#queue.push({ pod, go: resolve });
      if (this.#isOpen) return;
      this.#isOpen = true;
      this.ctx.clock.after(1, () => this.#next());
    });
  }

  #next(): void {
    this.#queue.sort(({ pod: a }, { pod: b }) =>
      (b.spec.priority ?? 0) - (a.spec.priority ?? 0)
      || (a.metadata.creationTimestamp < b.metadata.creationTimestamp
        ? -1 : 1));
    this.#queue.shift()?.go();
    this.#isOpen = this.#queue.length > 0;
    if (this.#isOpen) this.ctx.clock.after(1, () => this.#next());
  }

  infos(): readonly NodeInfo[] {
    return this.nodes.list().map((node) => ({
      node, pods: this.pods.list().filter(({ spec, metadata: { uid } }) =>
        (spec.nodeName ?? this.seats.get(uid)) === node.metadata.name),
    }));
  }
}

export async function run(ctx: ComponentContext): Promise<void> {
  const harbour = new Harbour(ctx);
  const meet = (pod: v1.Pod): void => {
    const { uid } = pod.metadata;
    if (pod.spec.nodeName !== undefined) harbour.seats.delete(uid);
    else if (!harbour.tasks.has(uid)) {
      harbour.tasks.add(uid);
      ctx.spawn(`pod ${uid}`, () => accompany(harbour, pod));
    }
    harbour.wake();
  };
  harbour.nodes.onAdd(() => harbour.wake());
  harbour.nodes.onUpdate(() => harbour.wake());
  harbour.nodes.onDelete(() => harbour.wake());
  harbour.pods.onAdd(meet);
  harbour.pods.onUpdate((_before, pod) => meet(pod));
  harbour.pods.onDelete(() => harbour.wake());
}

async function accompany(harbour: Harbour, first: v1.Pod): Promise<void> {
  const { ctx } = harbour;
  const { uid } = first.metadata;
  const name = ctx.flags['scheduler-name'] ?? 'default-scheduler';
  await harbour.nodes.synced;
  await harbour.pods.synced;
  for (let backoffMs = 1_000; ;) {
    await harbour.turn(first);
    const pod = harbour.pods.get(keyOf(first));
    if (pod === undefined || pod.metadata.uid !== uid) break;
    const { nodeName: there, schedulerName, schedulingGates = [] } = pod.spec;
    if (there !== undefined || schedulerName !== name) break;
    if (pod.metadata.deletionTimestamp !== undefined) break;
    if (schedulingGates.length > 0) {
      await harbour.news();
      continue;
    }
    const infos = harbour.infos();
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    const news = harbour.news();
    try {
      if (open.length === 0) {
        await tellRefused(ctx, pod, reasons.map(String));
        await news;
        continue;
      }
      const nodeName = bestOf(scores(pod, open));
      harbour.seats.set(uid, nodeName);
      await ctx.client.pods.bind(keyOf(pod), nodeName,
        { uid: pod.metadata.uid });
      tellPlaced(ctx, pod, nodeName);
      return;
    } catch {
      harbour.seats.delete(uid);
      harbour.wake();
      await ctx.clock.sleep(backoffMs);
      backoffMs = Math.min(2 * backoffMs, 10_000);
    }
  }
  harbour.seats.delete(uid);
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
