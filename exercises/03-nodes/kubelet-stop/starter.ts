// The kubelet, stage four: terminate a deleted Pod gracefully. The earlier
// stages are below, and syncPod now starts sidecars too.
// Upstream: killPodWithSyncResult in pkg/kubelet, and its status manager.

import { keyOf } from '#engine';
import type { v1 } from '#engine';
import type { LastContext } from './contract.ts';
import { named } from './given.ts';

// ---- stage four: the end ----

export async function terminatePod(
  pod: v1.Pod,
  ctx: LastContext,
): Promise<void> {
  const now = await ctx.cri.list();
  for (const container of pod.spec.containers) {
    const found = named(now, container);
    if (found?.state !== 'running') continue;
    // TODO 1: how much time is left, and which containers have a preStop hook?
    // TODO 2: which containers stop first, and which last?
    await ctx.cri.stopContainer(found.id, container, 0);
  }
  // TODO 3: stop the sandbox and report the final status.
  // TODO 4: delete the Pod object.
  void keyOf;
}

export * from '../kubelet-probe/solution.ts';
export { syncPod } from './given.ts';
