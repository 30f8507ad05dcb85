// Elects a leader through a Lease. So far, the first candidate leads forever,
// even after it dies, and the others give up.
// Real thing: client-go/tools/leaderelection.

import { keyParts } from '#engine';
import type { Key } from '#engine';
import type { Context, Work } from './contract.ts';

export async function lead(
  key: Key, identity: string, work: Work, ctx: Context,
): Promise<void> {
  const now = ctx.clock.microDate();
  try {
    // TODO 1: there may be a Lease already. When may you take it, and how
    // does the server pick one of two who try at once?

    // TODO 4: by whose clock do you know that its holder is silent?
    await ctx.client.leases.create({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: keyParts(key),
      spec: {
        holderIdentity: identity, leaseDurationSeconds: 15,
        acquireTime: now, renewTime: now, leaseTransitions: 0,
      },
    });
    work.start();
  } catch {
    ctx.log('somebody else leads');
  }
  // TODO 2: how do the others learn that you are alive?

  // TODO 3: how long may you work without an answer?
  await new Promise(() => {});
}
