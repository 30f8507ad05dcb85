// The ready-made code for stage one, which the learner gets with this stage.
// This version of syncPod also starts sidecars.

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
    // A sidecar keeps running alongside the containers that follow it.
    if (isSidecar(container) && now?.state === 'running') continue;
    // syncPod is called again when this container exits.
    return await start(container, now, sandbox, ctx);
  }
  let problem: unknown;
  for (const container of containers) {
    try {
      await start(container, named(before, container), sandbox, ctx);
    } catch (error) {
      // One failed container must not block the others.
      problem ??= error;
    }
  }
  tell(pod, await ctx.cri.list(), ctx);
  // After an error, syncPod is called again a few seconds later.
  if (problem !== undefined) throw problem;
}

export * from '../kubelet-start/solution.ts';
