// Stage one as this stage hands it out: syncPod also starts sidecars.

import { isSidecar } from '#engine';
import type { v1 } from '#engine';
import { named, start, tell } from '../kubelet-start/solution.ts';
import type { KubeletContext } from './contract.ts';

// ---- stage one ----

export async function syncPod(
  pod: v1.Pod,
  ctx: KubeletContext,
): Promise<void> {
  const before = await ctx.cri.list();
  tell(pod, before, ctx);
  const sandbox = before.sandbox ?? await ctx.cri.runPodSandbox();
  const { initContainers = [], containers } = pod.spec;
  for (const container of initContainers) {
    const now = named(before, container);
    if (now?.state === 'exited' && now.exitCode === 0) continue;
    // A sidecar runs beside all that follow.
    if (isSidecar(container) && now?.state === 'running') continue;
    // Its end will lead to another call.
    return await start(container, now, sandbox, ctx);
  }
  let problem: unknown;
  for (const container of containers) {
    try {
      await start(container, named(before, container), sandbox, ctx);
    } catch (error) {
      // The others need not wait for it.
      problem ??= error;
    }
  }
  tell(pod, await ctx.cri.list(), ctx);
  // An error leads to another call, some seconds later.
  if (problem !== undefined) throw problem;
}

export * from '../kubelet-start/solution.ts';
