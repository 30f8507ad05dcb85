// The kubelet, stage four: terminate a deleted Pod gracefully. The earlier
// stages are below, and syncPod now starts sidecars too.
// Upstream: killPodWithSyncResult in pkg/kubelet, and its status manager.

import { isSidecar, keyOf } from '#engine';
import type { Millis, v1 } from '#engine';
import type { PodNow } from '../kubelet-start/contract.ts';
import type { LastContext } from './contract.ts';
import { named } from './given.ts';

// ---- stage four: the end ----

/** The minimum grace period, even after a hook that used up all the time. */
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
  // Sidecars stop last, because other containers need them. Their preStop hooks
  // still run right away.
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

/** Runs a container's preStop hook, waits for the promise `turn` if there is
 *  one, and stops the container. */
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
