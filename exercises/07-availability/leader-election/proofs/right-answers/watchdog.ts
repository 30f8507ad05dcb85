// Renews the Lease in one loop, while a watchdog checks the clock four times a
// second and stops the work.

import { isNotFound, keyParts } from '#engine';
import type { Key } from '#engine';
import type { Context, Lease, Work } from '../../contract.ts';

const PATIENCE = { timeoutMs: 5_000 };

export async function lead(
  key: Key, identity: string, work: Work, { client, clock }: Context,
): Promise<void> {
  let end = Infinity;
  let isOver = false;
  const since = new Map<string, number>();
  const isUp = (): boolean => isOver || clock.now() >= end;
  const attempt = async (): Promise<void> => {
    let old: Lease | undefined;
    try {
      old = await client.leases.get(key, PATIENCE);
      const record = recordOf(old);
      if (!since.has(record)) {
        since.clear();
        since.set(record, clock.now());
      }
      const { holderIdentity: holder, leaseDurationSeconds = 0 } = old.spec;
      const free = since.get(record)! + leaseDurationSeconds * 1_000;
      if (holder && holder !== identity && clock.now() < free) return;
    } catch (error) {
      if (!isNotFound(error)) return;
    }
    if (isUp()) return;
    const until = clock.now() + 10_000;
    await client.leases[old ? 'update' : 'create'](
      next(old, key, identity, clock.microDate()), PATIENCE);
    if (isUp() || clock.now() >= until) return;
    if (end === Infinity) work.start();
    end = until;
  };
  const keep = async (): Promise<void> => {
    while (!isUp()) {
      await attempt().catch(() => {});
      await clock.sleep(end === Infinity ? 4_400 : 2_000);
    }
  };
  void keep();
  while (!isUp()) await clock.sleep(250);
  isOver = true;
  work.stop();
}

function next(
  old: Lease | undefined, key: Key, identity: string, now: string,
): Lease {
  const own = {
    holderIdentity: identity, leaseDurationSeconds: 15, renewTime: now,
  };
  if (old === undefined) {
    return {
      apiVersion: 'coordination.k8s.io/v1', kind: 'Lease',
      metadata: keyParts(key),
      spec: { ...own, acquireTime: now, leaseTransitions: 0 },
    } as Lease;
  }
  const { holderIdentity, leaseTransitions = 0 } = old.spec;
  const change = holderIdentity === identity ? {}
    : { acquireTime: now, leaseTransitions: leaseTransitions + 1 };
  return { ...old, spec: { ...old.spec, ...own, ...change } };
}

function recordOf({ spec }: Lease): string {
  return [spec.holderIdentity, spec.leaseDurationSeconds, spec.acquireTime,
    spec.renewTime, spec.leaseTransitions].join();
}
