// Stops the containers in groups: everything but the sidecars, then each
// sidecar.

import { isSidecar, keyOf, parseTime } from '#engine';
import type { Millis, v1 } from '#engine';
import type { LastContext } from '../../contract.ts';

export async function terminatePod(
  pod: v1.Pod,
  ctx: LastContext,
): Promise<void> {
  const { cri, clock, client } = ctx;
  const left = (): Millis => Math.max(2_000,
    parseTime(pod.metadata.deletionTimestamp!) - parseTime(clock.microDate()));
  const inits = pod.spec.initContainers ?? [];
  const layers = [
    [...pod.spec.containers, ...inits.filter((each) => !isSidecar(each))],
    ...inits.filter(isSidecar).reverse().map((each) => [each]),
  ];
  for (const layer of layers) {
    const now = await cri.list();
    await Promise.all(layer.map(async (container) => {
      const found = now.containers.find(({ name }) => name === container.name);
      if (found?.state !== 'running') return;
      if (container.lifecycle?.preStop) {
        await cri.preStop(found.id, container, left());
      }
      await cri.stopContainer(found.id, container, left());
    }));
  }
  const { sandbox, containers } = await cri.list();
  if (sandbox) await cri.stopPodSandbox(sandbox);
  const codes = pod.spec.containers.map((container) =>
    containers.find(({ name }) => name === container.name)?.exitCode);
  const phase = codes.every((code) => code === 0) ? 'Succeeded' : 'Failed';
  await ctx.report({ phase, ready: false });
  await client.pods.delete(keyOf(pod), {
    gracePeriodSeconds: 0, preconditions: { uid: pod.metadata.uid },
  });
}

export * from '../../../kubelet-probe/solution.ts';
export { syncPod } from '../../given.ts';
