// Keeps the books itself: no informers, but a list and a watch of its own, and
// one account for each node.

import type { ComponentContext, Key, Millis, NodeName, v1 } from '#engine';
import {
  allocatable, controllerOf, findUntolerated, fitsNode, hostPorts, isActive,
  isFinished, keyOf, podRequests, portsClash, preferredWeight,
} from '#engine';
import {
  bestOf, crowding, REASON, tellPlaced, tellRefused, withUnsaid,
} from '../../contract.ts';
import type { NodeInfo, Scores } from '../../contract.ts';

interface Passenger {
  pod: v1.Pod;
  /** Node that it is on, or was sent to. */
  nodeName: NodeName | undefined;
  isGoing: boolean;
  waitMs: Millis;
  notBefore: Millis;
  said: string;
}

export async function run(ctx: ComponentContext): Promise<void> {
  const port = new Port(ctx);
  await port.watchNodes();
  await port.watchPods();
}

class Port {
  readonly #ctx: ComponentContext;
  readonly #ships = new Map<NodeName, v1.Node>();
  readonly #passengers = new Map<Key, Passenger>();

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
  }

  #again(begin: () => Promise<void>, ms: Millis): void {
    this.#ctx.clock.after(ms, () => void begin());
  }

  async watchNodes(): Promise<void> {
    const begin = (): Promise<void> => this.watchNodes();
    try {
      const { nodes } = this.#ctx.client;
      const { items, metadata } = await nodes.list();
      this.#ships.clear();
      for (const node of items) this.#ships.set(node.metadata.name, node);
      nodes.watch({
        resourceVersion: metadata.resourceVersion!,
        onClosed: () => this.#again(begin, 100),
      }, (events) => {
        for (const { type, object } of events) {
          const { name } = object.metadata;
          if (type === 'DELETED') this.#ships.delete(name);
          else if (type !== 'BOOKMARK') this.#ships.set(name, object);
        }
        this.#sail();
      });
      this.#sail();
    } catch {
      this.#again(begin, 1_000);
    }
  }

  async watchPods(): Promise<void> {
    const begin = (): Promise<void> => this.watchPods();
    try {
      const { pods } = this.#ctx.client;
      const { items, metadata } = await pods.list();
      const keys = new Set(items.map(keyOf));
      for (const key of this.#passengers.keys()) {
        if (!keys.has(key)) this.#passengers.delete(key);
      }
      for (const pod of items) this.#note(pod);
      pods.watch({
        resourceVersion: metadata.resourceVersion!,
        onClosed: () => this.#again(begin, 100),
      }, (events) => {
        for (const { type, object } of events) {
          if (type === 'DELETED') this.#passengers.delete(keyOf(object));
          else if (type !== 'BOOKMARK') this.#note(object);
        }
        this.#sail();
      });
      this.#sail();
    } catch {
      this.#again(begin, 1_000);
    }
  }

  #note(pod: v1.Pod): void {
    const old = this.#passengers.get(keyOf(pod));
    if (old === undefined || old.pod.metadata.uid !== pod.metadata.uid) {
      this.#passengers.set(keyOf(pod), {
        pod, nodeName: pod.spec.nodeName, isGoing: false, waitMs: 1_000,
        notBefore: 0, said: '',
      });
      return;
    }
    old.pod = pod;
    if (pod.spec.nodeName === undefined) return;
    old.nodeName = pod.spec.nodeName;
    old.isGoing = false;
  }

  #sail(): void {
    const { clock, flags } = this.#ctx;
    const name = flags['scheduler-name'] ?? 'default-scheduler';
    const waiting = [...this.#passengers.values()].filter(({
      pod: { spec, metadata }, isGoing, notBefore,
    }) => spec.nodeName === undefined && !isGoing && notBefore <= clock.now()
      && spec.schedulerName === name && !metadata.deletionTimestamp
      && (spec.schedulingGates ?? []).length === 0);
    waiting.sort(({ pod: a }, { pod: b }) =>
      (b.spec.priority ?? 0) - (a.spec.priority ?? 0)
      || (a.metadata.creationTimestamp < b.metadata.creationTimestamp
        ? -1 : 1));
    for (const each of waiting) this.#board(each);
  }

  #retry(passenger: Passenger): void {
    const { clock } = this.#ctx;
    passenger.notBefore = clock.now() + passenger.waitMs;
    clock.after(passenger.waitMs, () => this.#sail());
    passenger.waitMs = Math.min(2 * passenger.waitMs, 10_000);
  }

  #board(passenger: Passenger): void {
    const { pod } = passenger;
    const infos = [...this.#ships.values()].map((node) => ({
      node, pods: [...this.#passengers.values()]
        .filter(({ nodeName }) => nodeName === node.metadata.name)
        .map((each) => each.pod),
    }));
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    if (open.length > 0) {
      return void this.#send(passenger, bestOf(scores(pod, open)));
    }
    const said = reasons.join();
    if (said === passenger.said && said !== '') return;
    passenger.said = said;
    tellRefused(this.#ctx, pod, reasons.map(String)).catch(() => {
      passenger.said = '';
      this.#retry(passenger);
    });
  }

  async #send(passenger: Passenger, nodeName: NodeName): Promise<void> {
    const { pod } = passenger;
    passenger.nodeName = nodeName;
    passenger.isGoing = true;
    try {
      await this.#ctx.client.pods.bind(keyOf(pod), nodeName,
        { uid: pod.metadata.uid });
      tellPlaced(this.#ctx, pod, nodeName);
    } catch {
      if (passenger.pod.spec.nodeName !== undefined) return;
      passenger.nodeName = undefined;
      passenger.isGoing = false;
      this.#retry(passenger);
      this.#sail();
    }
  }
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
