// Lists the running containers, stops the next group, and repeats.

import { isSidecar, parseTime } from '#engine';
import type { v1 } from '#engine';
import type { LastContext } from '../../contract.ts';

export async function terminatePod(
  pod: v1.Pod,
  ctx: LastContext,
): Promise<void> {
  const order = orderOf(pod);
  for (;;) {
    const { sandbox, containers } = await ctx.cri.list();
    const running = containers.filter(({ state }) => state === 'running');
    const next = Math.min(...running.map(({ name }) => order.get(name) ?? 0));
    const due = running.filter(({ name }) => (order.get(name) ?? 0) === next);
    if (due.length > 0) {
      await Promise.all(due.map(({ id, name }) => end(pod, id, name, ctx)));
      continue;
    }
    if (sandbox !== undefined) await ctx.cri.stopPodSandbox(sandbox);
    const isWell = pod.spec.containers.every(({ name }) =>
      containers.some((each) => each.name === name && each.exitCode === 0));
    await ctx.report({ phase: isWell ? 'Succeeded' : 'Failed', ready: false });
    break;
  }
  const { metadata } = pod;
  await ctx.client.pods.delete(`${metadata.namespace}/${metadata.name}`, {
    gracePeriodSeconds: 0, preconditions: { uid: metadata.uid },
  });
}

/** Ranks the sidecars in reverse order, from 1. Other containers have rank
 *  0. */
function orderOf({ spec }: v1.Pod): ReadonlyMap<string, number> {
  const sidecars = (spec.initContainers ?? []).filter(isSidecar);
  return new Map(sidecars.map(({ name }, i) => [name, sidecars.length - i]));
}

async function end(
  pod: v1.Pod, id: string, name: string, { cri, clock }: LastContext,
): Promise<void> {
  const { containers, initContainers = [] } = pod.spec;
  const container = [...containers, ...initContainers]
    .find((each) => each.name === name)!;
  const deadline = parseTime(pod.metadata.deletionTimestamp!);
  const left = deadline - parseTime(clock.microDate());
  const until = clock.now() + Math.max(left, 2_000);
  await cri.preStop(id, container, until - clock.now());
  const rest = Math.max(until - clock.now(), 2_000);
  await cri.stopContainer(id, container, rest);
}

export * from '../../../kubelet-probe/solution.ts';
export { syncPod } from '../../given.ts';
