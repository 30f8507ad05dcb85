// While leading, races every wait against the leader's deadline, and throws an
// error to leave the loop.

import { isNotFound, keyParts } from '#engine';
import type { Key } from '#engine';
import type { Context, Lease, Work } from '../../contract.ts';

const PATIENCE = { timeoutMs: 5_000 };
const TIME_IS_UP = new Error('the time is up');

export async function lead(
  key: Key, identity: string, work: Work, { client, clock, random }: Context,
): Promise<void> {
  let end: number | undefined;
  let seen = { record: '', at: 0 };
  const inTime = async <T>(waited: Promise<T>): Promise<T> => {
    if (end === undefined) return waited;
    let alarm: { cancel(): void } | undefined;
    const up = new Promise((resolve) => {
      alarm = clock.after(end! - clock.now(), () => resolve(undefined));
    });
    await Promise.race([waited.catch(() => {}), up]);
    alarm?.cancel();
    if (clock.now() >= end) throw TIME_IS_UP;
    return waited;
  };
  const isFree = (old: Lease): boolean => {
    const { holderIdentity: holder, leaseDurationSeconds = 0 } = old.spec;
    const record = recordOf(old);
    if (record !== seen.record) seen = { record, at: clock.now() };
    return !holder || holder === identity
      || clock.now() >= seen.at + leaseDurationSeconds * 1_000;
  };
  const attempt = async (): Promise<void> => {
    const old = await inTime(client.leases.get(key, PATIENCE)).catch(
      (error) => (isNotFound(error) ? undefined : Promise.reject(error)));
    if (old !== undefined && !isFree(old)) return;
    const until = clock.now() + 11_000;
    await inTime(client.leases[old ? 'update' : 'create'](
      next(old, key, identity, clock.microDate()), PATIENCE));
    if (clock.now() >= until) return;
    if (end === undefined) work.start();
    end = until;
  };
  try {
    for (;;) {
      await attempt().catch((error) => {
        if (error === TIME_IS_UP) throw error;
      });
      const jitter = end === undefined ? random.next() * 1_000 : 0;
      await inTime(clock.sleep(2_000 + jitter));
    }
  } catch {
    work.stop();
  }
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
