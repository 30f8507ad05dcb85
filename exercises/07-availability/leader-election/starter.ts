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
    // TODO 1: a Lease may already exist. When may you take it, and how does the
    // server choose between two candidates that try at the same time?

    // TODO 4: which clock tells you that the holder has stopped renewing?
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
  // TODO 2: how do the other candidates learn that you are alive?

  // TODO 3: how long may you keep working without a successful renewal?
  await new Promise(() => {});
}
