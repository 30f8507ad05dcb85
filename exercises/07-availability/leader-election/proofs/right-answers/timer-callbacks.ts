// Uses no loop. Each response sets the next timer, and a separate timer stops
// the work. The candidate also stops as soon as it reads another holder's name.

import { isNotFound, keyParts } from '#engine';
import type { Key } from '#engine';
import type { Context, Lease, Work } from '../../contract.ts';

const PATIENCE = { timeoutMs: 5_000 };

export function lead(
  key: Key, identity: string, work: Work, { client, clock }: Context,
): Promise<void> {
  return new Promise((done) => {
    let alarm: { cancel(): void } | undefined;
    let end = Infinity;
    let isOver = false;
    let seen = { record: '', at: 0 };
    const quit = (): void => {
      if (!isOver) work.stop();
      isOver = true;
      done();
    };
    const goesOn = (): boolean => {
      if (clock.now() >= end) quit();
      return !isOver;
    };
    const again = (): void => void clock.after(2_000, attempt);
    const write = (old?: Lease): void => {
      if (!goesOn()) return;
      const until = clock.now() + 10_000;
      const lease = next(old, key, identity, clock.microDate());
      client.leases[old ? 'update' : 'create'](lease, PATIENCE).then(() => {
        if (!goesOn()) return;
        if (clock.now() < until) {
          if (alarm === undefined) work.start();
          alarm?.cancel();
          end = until;
          alarm = clock.after(end - clock.now(), quit);
        }
        again();
      }, again);
    };
    const decide = (old: Lease): void => {
      const { holderIdentity: holder, leaseDurationSeconds = 0 } = old.spec;
      const record = recordOf(old);
      if (record !== seen.record) seen = { record, at: clock.now() };
      if (!holder || holder === identity) write(old);
      else if (alarm !== undefined) quit();
      else if (clock.now() - seen.at > leaseDurationSeconds * 1_000) write(old);
      else again();
    };
    function attempt(): void {
      if (!goesOn()) return;
      client.leases.get(key, PATIENCE).then(decide,
        (error) => (isNotFound(error) ? write() : again()));
    }
    attempt();
  });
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
