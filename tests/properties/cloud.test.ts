// Property test with random faults of VMs, Services, the cloud provider and
// cloud-controller-manager. A Node may be deleted only if its VM is gone, and
// eventually Nodes must match VMs and load balancers must match Services.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import fc from 'fast-check';
import { CloudCluster } from '../harness/cloud.ts';
import '../harness/fast-check-seed.ts';

const DEEDS = {
  sell: ({ cluster }, n) => cluster.sell(`node-${n}`),
  stop: ({ cluster }, n) => cluster.shutDown(`node-${n}`),
  crash: ({ cluster }, n) => cluster.crash(`node-${n}`),
  outage: ({ cluster }) => cluster.crash('cloud'),
  hang: ({ cluster }) => cluster.pause('cloud', '40s'),
  back: ({ cluster }) => void cluster.start('cloud'),
  restart: ({ cluster }) => void cluster.replace('cloud-controller-manager'),
  expose: (shop, n) => void shop.run(
    `expose deployment web --port=80 --type=LoadBalancer --name=door-${n}`),
  close: (shop, n) => void shop.run(`delete svc door-${n} --wait=false`),
  retype: (shop, n) => void shop.run(
    `patch svc door-${n} -p {"spec":{"type":"NodePort"}}`),
} satisfies Record<string, (shop: CloudCluster, n: number) => void>;

const STORY = fc.array(fc.record({
  deed: fc.constantFrom(...Object.keys(DEEDS) as (keyof typeof DEEDS)[]),
  n: fc.constantFrom(2, 3),
  ms: fc.constantFrom(0, 50, 3_000, 12_000, 70_000),
}), { minLength: 4, maxLength: 12 });

/** Probes the provider's first 14 addresses, and returns those that have a load
 *  balancer. */
function addressesInUse(shop: CloudCluster): string[] {
  const all = Array.from({ length: 14 }, (_, i) => `198.51.100.${i + 1}`);
  return all.filter((host) => {
    const [first] = shop.ask({ to: undefined, host } as never).hops;
    return first?.hop === 'sends' && first.balancer === host;
  });
}

test('Nodes follow machines, and balancers follow Services', () => {
  fc.assert(fc.property(STORY, (story) => {
    const shop = new CloudCluster();
    const { cluster } = shop;
    const sold = new Set<string>();
    for (const { deed, n, ms } of story) {
      const isOfMachine = ['sell', 'stop', 'crash'].includes(deed);
      if (!isOfMachine || !sold.has(`node-${n}`)) DEEDS[deed](shop, n);
      if (deed === 'sell') sold.add(`node-${n}`);
      cluster.run(ms);
      const gone = cluster.nodes.filter((name) => !shop.node(name));
      assert.deepEqual(gone.filter((name) => !sold.has(name)), []);
    }
    void cluster.start('cloud');
    cluster.run('8m');
    assert.deepEqual(cluster.nodes.filter((name) => !shop.node(name)),
      [...sold].sort());
    const services = cluster.objects<v1.Service>('services');
    assert.ok(services.every(({ metadata }) => !metadata.deletionTimestamp));
    assert.deepEqual(addressesInUse(shop).sort(), services
      .filter(({ spec }) => spec.type === 'LoadBalancer')
      .map(({ metadata }) => shop.address(metadata.name)).sort());
  }), { numRuns: process.env['CLUSTERWRIGHT_LONG'] === '1' ? 400 : 15 });
});
