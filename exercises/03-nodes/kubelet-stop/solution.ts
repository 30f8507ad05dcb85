// The kubelet, stage four: a Pod is to go, and it ends well. The stages before
// stand below; syncPod has learnt to start sidecars.
// Real thing: killPodWithSyncResult in pkg/kubelet, and its status manager.

import { isSidecar, keyOf } from '#engine';
import type { Millis, v1 } from '#engine';
import type { PodNow } from '../kubelet-start/contract.ts';
import type { LastContext } from './contract.ts';
import { named } from './given.ts';

// ---- stage four: the end ----

/** Even after a hook that took too long. */
const LEAST_MS: Millis = 2_000;

export async function terminatePod(
  pod: v1.Pod,
  ctx: LastContext,
): Promise<void> {
  const { cri, client, clock, report } = ctx;
  const until = clock.now() + pod.metadata.deletionGracePeriodSeconds! * 1_000;
  const before = await cri.list();
  const { initContainers = [], containers } = pod.spec;
  const sidecars = initContainers.filter(isSidecar);
  const others = [...containers, ...initContainers.filter((each) =>
    !isSidecar(each))];
  const ends: Promise<unknown>[] = [
    Promise.all(others.map((each) => stop(each, before, until, ctx))),
  ];
  // Others may need them to the end. Only their hooks run at once.
  for (const sidecar of sidecars.toReversed()) {
    ends.push(stop(sidecar, before, until, ctx, ends.at(-1)));
  }
  await Promise.all(ends);
  if (before.sandbox !== undefined) await cri.stopPodSandbox(before.sandbox);
  const after = await cri.list();
  const hasFailed = containers.some((each) =>
    named(after, each)?.exitCode !== 0);
  await report({ phase: hasFailed ? 'Failed' : 'Succeeded', ready: false });
  const { uid } = pod.metadata;
  await client.pods.delete(keyOf(pod), {
    gracePeriodSeconds: 0, preconditions: { uid },
  });
}

/** Ends one container. It hears of it when its `turn` has come. */
async function stop(
  container: v1.Container,
  now: PodNow,
  until: Millis,
  { cri, clock }: LastContext,
  turn?: Promise<unknown>,
): Promise<void> {
  const leftMs = (): Millis => Math.max(until - clock.now(), LEAST_MS);
  const found = named(now, container);
  const isRunning = found?.state === 'running';
  if (isRunning) await cri.preStop(found.id, container, leftMs());
  await turn;
  if (isRunning) await cri.stopContainer(found.id, container, leftMs());
}

export * from '../kubelet-probe/solution.ts';
export { syncPod } from './given.ts';
