// A scheduler that polls its informer caches every 250 ms. It tracks only the
// binds in flight and the times of failures.

import type { ComponentContext, Millis, NodeName, v1 } from '#engine';
import { keyOf, nodes, pods } from '#engine';
import { bestOf, tellPlaced, tellRefused } from '../../contract.ts';
import type { NodeInfo } from '../../contract.ts';
import { filter, scores } from '../../../scheduler-score/solution.ts';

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

/** The reasons last reported for each Pod, by UID. */
const known = new Map<string, string>();

export * from '../../../scheduler-score/solution.ts';
