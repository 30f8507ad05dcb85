// Ignores NotFound and Conflict from the final delete, which mean that the Pod
// is already gone.

import { isSidecar, keyOf, parseTime } from '#engine';
import type { Millis, v1 } from '#engine';
import type { LastContext } from '../../contract.ts';

export async function terminatePod(
  pod: v1.Pod,
  ctx: LastContext,
): Promise<void> {
  const { cri, client, report, clock } = ctx;
  const dueAt = parseTime(pod.metadata.deletionTimestamp!);
  const grace = (): Millis => {
    const left = dueAt - parseTime(clock.microDate());
    return left > 2_000 ? left : 2_000;
  };
  const { sandbox, containers } = await cri.list();
  const endOf = async (spec: v1.Container): Promise<void> => {
    const it = containers.find((each) => each.name === spec.name);
    if (it === undefined || it.state !== 'running') return;
    await cri.preStop(it.id, spec, grace());
    await cri.stopContainer(it.id, spec, grace());
  };
  const inits = pod.spec.initContainers ?? [];
  await Promise.all(
    [...pod.spec.containers, ...inits].map((spec) =>
      (isSidecar(spec) ? undefined : endOf(spec))),
  );
  for (let i = inits.length - 1; i >= 0; i -= 1) await endOf(inits[i]!);
  if (sandbox) await cri.stopPodSandbox(sandbox);
  let phase: v1.PodPhase = 'Succeeded';
  const last = await cri.list();
  for (const { name } of pod.spec.containers) {
    const it = last.containers.find((each) => each.name === name);
    if (it?.exitCode !== 0) phase = 'Failed';
  }
  await report({ phase, ready: false });
  try {
    await client.pods.delete(keyOf(pod), {
      gracePeriodSeconds: 0, preconditions: { uid: pod.metadata.uid },
    });
  } catch (error) {
    const { reason } = error as { reason?: string };
    if (reason !== 'NotFound' && reason !== 'Conflict') throw error;
  }
}

export * from '../../../kubelet-probe/solution.ts';
export { syncPod } from '../../given.ts';
