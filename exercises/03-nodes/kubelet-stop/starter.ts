// The kubelet, stage four: a Pod is to go, and it ends well. The stages before
// stand below; syncPod has learnt to start sidecars.
// Real thing: killPodWithSyncResult in pkg/kubelet, and its status manager.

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
    // TODO 2: who goes first, and who last?
    await ctx.cri.stopContainer(found.id, container, 0);
  }
  // TODO 3: the sandbox, and the final status.
  // TODO 4: the object.
  void keyOf;
}

export * from '../kubelet-probe/solution.ts';
export { syncPod } from './given.ts';
