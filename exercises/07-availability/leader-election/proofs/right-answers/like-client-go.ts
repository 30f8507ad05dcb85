// Follows client-go. It renews without reading first as long as its writes
// succeed, takes the timestamp at the start of an attempt, and starts its 10 s
// deadline only at the next attempt, 2 s later.

import { isNotFound, keyParts } from '#engine';
import type { Key } from '#engine';
import type { Context, Lease, Work } from '../../contract.ts';

export async function lead(
  key: Key, identity: string, work: Work, { client, clock, random }: Context,
): Promise<void> {
  let end = Infinity;
  let stored: Lease | undefined;
  let record = '';
  let observedAt = 0;
  const options = () => {
    if (clock.now() >= end) throw new Error('the time is up');
    return { timeoutMs: Math.min(5_000, end - clock.now()) };
  };
  const write = async (old: Lease | undefined, now: string): Promise<void> => {
    const spec = {
      ...old?.spec, leaseDurationSeconds: 15, renewTime: now,
      ...old?.spec.holderIdentity !== identity && {
        holderIdentity: identity, acquireTime: now,
        leaseTransitions: old ? (old.spec.leaseTransitions ?? 0) + 1 : 0,
      },
    };
    const sentAt = clock.now();
    const answer = await (old
      ? client.leases.update({ ...old, spec }, options())
      : client.leases.create({
        apiVersion: 'coordination.k8s.io/v1', kind: 'Lease',
        metadata: keyParts(key), spec,
      }, options()));
    if (clock.now() >= sentAt + 12_000) return;
    stored = answer;
    end = sentAt + 12_000;
  };
  const acquireOrRenew = async (): Promise<void> => {
    const now = clock.microDate();
    const known = stored;
    stored = undefined;
    if (known) await write(known, now).catch(() => {});
    if (stored) return;
    const old = await client.leases.get(key, options()).catch((error) => {
      if (!isNotFound(error)) throw error;
      return undefined;
    });
    const { holderIdentity, leaseDurationSeconds = 0 } = old?.spec ?? {};
    const text = JSON.stringify(Object.entries(old?.spec ?? {}).sort());
    if (text !== record) [record, observedAt] = [text, clock.now()];
    const isHeld = observedAt + leaseDurationSeconds * 1_000 > clock.now();
    if (holderIdentity && holderIdentity !== identity && isHeld) return;
    await write(old, now);
  };
  for (;;) {
    await acquireOrRenew().catch(() => {});
    if (end !== Infinity) break;
    await clock.sleep(2_000 * (1 + 1.2 * random.next()));
  }
  work.start();
  while (clock.now() < end) {
    await clock.sleep(Math.min(2_000, end - clock.now()));
    await acquireOrRenew().catch(() => {});
  }
  work.stop();
}
