// Tests that a cluster DNS answer is never staler than its TTL plus the
// server's watch lag, while the Service is created and deleted.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { COREFILE } from '../../engine/addons/dns/corefile.ts';
import { createCluster } from '../../engine/index.ts';
import type { Cluster, Millis, v1 } from '../../engine/index.ts';

/** The time for a write to reach the DNS server in a healthy cluster, plus the
 *  time for its reply to reach the client. */
const LAG_MS: Millis = 50;

interface World {
  readonly seed: number;
  readonly ttl: number;
  readonly isCached: boolean;
  /** Delays in seconds. After each one, the Service is alternately created and
   *  deleted. */
  readonly pauses: readonly number[];
}

const worlds: fc.Arbitrary<World> = fc.record({
  seed: fc.nat(99), ttl: fc.constantFrom(5, 12, 30), isCached: fc.boolean(),
  pauses: fc.array(fc.integer({ min: 1, max: 35 }),
    { minLength: 2, maxLength: 4 }),
});

function play({ seed, ttl, isCached, pauses }: World): Cluster {
  const cluster = createCluster({ nodes: 2, seed, dns: 'pods' });
  const text = COREFILE.replace('ttl 30', `ttl ${ttl}`);
  const Corefile = isCached ? text.replace(/ *disable .*\n/g, '') : text;
  cluster.kubectl(['patch', '-n', 'kube-system', 'configmap', 'coredns', '-p',
    JSON.stringify({ data: { Corefile } })]);
  cluster.kubectl(['run', 'a', '--image=nginx']);
  cluster.run('8s');
  cluster.tell('traffic', {
    traffic: 'a', fromPod: 'default/a', host: 'web', rate: 2,
  });
  for (const [i, seconds] of pauses.entries()) {
    cluster.run(seconds * 1_000);
    cluster.kubectl(i % 2 === 0
      ? ['create', 'service', 'clusterip', 'web', '--tcp=80']
      : ['delete', 'service', 'web']);
  }
  cluster.run((ttl + 3) * 1_000);
  return cluster;
}

/** Returns, for each DNS answer, how long it had been out of date. */
function agesIn(cluster: Cluster): readonly Millis[] {
  /** The time until which each address belonged to the Service. The key ''
   *  means that there was no Service. */
  const until = new Map<string, Millis>([['', Infinity]]);
  const ages: Millis[] = [];
  for (const entry of cluster.entries()) {
    if (entry.kind === 'stored' && entry.resource === 'services'
      && entry.key === 'default/web') {
      const [before, after] = [entry.before, entry.after].map((each) =>
        (each as v1.Service | undefined)?.spec.clusterIP ?? '');
      until.set(before!, entry.at / 1_000).set(after!, Infinity);
    }
    if (entry.kind !== 'routed' || entry.hops[0]?.hop !== 'asks') continue;
    const [address = ''] = entry.hops[0].addresses;
    ages.push(entry.sentAt / 1_000 - (until.get(address) ?? -Infinity));
  }
  return ages;
}

test('an answer is never older than its TTL and the lag', () => {
  let stale = 0;
  fc.assert(fc.property(worlds, (world) => {
    const oldest = Math.max(...agesIn(play(world)));
    const kept = world.isCached ? world.ttl * 1_000 : 0;
    assert.ok(oldest <= kept + LAG_MS, `an answer was ${oldest} ms old`);
    if (oldest > kept / 2 + LAG_MS) stale += 1;
  }), { seed: 1, numRuns: 8 });
  assert.ok(stale > 0, 'some cache has given an old answer');
});
