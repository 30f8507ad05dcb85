// Looks at everything each quarter of a second, and keeps nothing but bookings
// and the times of failures.

import type { ComponentContext, Millis, NodeName, v1 } from '#engine';
import {
  allocatable, controllerOf, findUntolerated, fitsNode, hostPorts, isActive,
  isFinished, keyOf, nodes, podRequests, pods, portsClash, preferredWeight,
} from '#engine';
import {
  bestOf, crowding, REASON, tellPlaced, tellRefused, withUnsaid,
} from '../../contract.ts';
import type { NodeInfo, Scores } from '../../contract.ts';

export async function run(ctx: ComponentContext): Promise<void> {
  const allNodes = ctx.informer(nodes);
  const allPods = ctx.informer(pods);
  const going = new Map<string, NodeName>();
  const failures = new Map<string, { count: number; at: Millis }>();
  await allNodes.synced;
  await allPods.synced;
  ctx.clock.every(250, () => {
    const all = allPods.list();
    const here = new Set(all.map(({ metadata }) => metadata.uid));
    for (const uid of going.keys()) if (!here.has(uid)) going.delete(uid);
    for (const { spec, metadata } of all) {
      if (spec.nodeName !== undefined) going.delete(metadata.uid);
    }
    const waiting = all.filter((pod) => {
      const { spec, metadata } = pod;
      const failed = failures.get(metadata.uid);
      const pause = failed === undefined ? 0
        : [0, 1_000, 2_000, 4_000, 8_000][failed.count] ?? 10_000;
      return spec.nodeName === undefined && !going.has(metadata.uid)
        && spec.schedulerName
          === (ctx.flags['scheduler-name'] ?? 'default-scheduler')
        && !spec.schedulingGates?.length && !metadata.deletionTimestamp
        && ctx.clock.now() >= (failed?.at ?? 0) + pause;
    });
    waiting.sort((a, b) => (b.spec.priority ?? 0) - (a.spec.priority ?? 0)
      || (a.metadata.creationTimestamp < b.metadata.creationTimestamp
        ? -1 : 1));
    for (const pod of waiting) attempt(pod, all);
  });

  function attempt(pod: v1.Pod, all: readonly v1.Pod[]): void {
    const infos = allNodes.list().map((node): NodeInfo => ({
      node,
      pods: all.filter(({ spec, metadata: { uid } }) =>
        (spec.nodeName ?? going.get(uid)) === node.metadata.name),
    }));
    const reasons = infos.map((info) => filter(pod, info));
    const open = infos.filter((_, i) => reasons[i] === undefined);
    if (open.length === 0) {
      const said = pod.status.conditions?.find(({ type }) =>
        type === 'PodScheduled');
      const message = reasons.join();
      if (said !== undefined && known.get(pod.metadata.uid) === message) return;
      known.set(pod.metadata.uid, message);
      tellRefused(ctx, pod, reasons.map(String)).catch(() => {
        known.delete(pod.metadata.uid);
        fail(pod);
      });
      return;
    }
    const nodeName = bestOf(scores(pod, open));
    going.set(pod.metadata.uid, nodeName);
    ctx.client.pods.bind(keyOf(pod), nodeName, { uid: pod.metadata.uid }).then(
      () => tellPlaced(ctx, pod, nodeName),
      () => {
        going.delete(pod.metadata.uid);
        fail(pod);
      },
    );
  }

  function fail({ metadata: { uid } }: v1.Pod): void {
    const count = (failures.get(uid)?.count ?? 0) + 1;
    failures.set(uid, { count, at: ctx.clock.now() });
  }
}

/** Uid -> what was said last. */
const known = new Map<string, string>();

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
