// Reports the final status before it stops the sandbox.

import { isSidecar, keyOf, parseTime } from '#engine';
import type { Millis, v1 } from '#engine';
import type { PodNow } from '../../../kubelet-start/contract.ts';
import type { LastContext } from '../../contract.ts';
import { named } from '../../given.ts';

export async function terminatePod(
  pod: v1.Pod,
  ctx: LastContext,
): Promise<void> {
  const { cri, client, report } = ctx;
  const { initContainers = [], containers } = pod.spec;
  const begun = await cri.list();
  const ends = containers.map((each) => letGo(pod, each, begun, ctx));
  for (const init of initContainers) {
    if (!isSidecar(init)) ends.push(letGo(pod, init, begun, ctx));
  }
  await Promise.all(ends);
  for (const sidecar of initContainers.filter(isSidecar).reverse()) {
    await letGo(pod, sidecar, begun, ctx);
  }
  const ended = await cri.list();
  const isBad = containers.some((each) => named(ended, each)?.exitCode !== 0);
  await report({ phase: isBad ? 'Failed' : 'Succeeded', ready: false });
  if (ended.sandbox !== undefined) await cri.stopPodSandbox(ended.sandbox);
  await client.pods.delete(keyOf(pod), {
    preconditions: { uid: pod.metadata.uid }, gracePeriodSeconds: 0,
  });
}

async function letGo(
  { metadata }: v1.Pod,
  container: v1.Container,
  now: PodNow,
  { cri, clock }: LastContext,
): Promise<void> {
  const found = named(now, container);
  if (found?.state !== 'running') return;
  const by = parseTime(metadata.deletionTimestamp!);
  const left = (): Millis =>
    Math.max(by - parseTime(clock.microDate()), 2_000);
  await cri.preStop(found.id, container, left());
  await cri.stopContainer(found.id, container, left());
}

export * from '../../../kubelet-probe/solution.ts';
export { syncPod } from '../../given.ts';
