// Tests a Pod that is deleted while the kubelet is still admitting it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '#cluster';

test('a Pod that is deleted during its admission gets no sandbox', () => {
  const cluster = createCluster();
  const kubectl = (...args) => {
    cluster.kubectl(args);
    cluster.run('100ms');
  };
  // The kubelet sees the Pod before the node's label, so it rejects the Pod at
  // first. While it is fetching its Node again, it learns that the Pod has been
  // deleted.
  cluster.pause('kubelet/node-1');
  kubectl('run', 'web', '--image=nginx:1.27', `--overrides=${JSON.stringify(
    { spec: { nodeName: 'node-1', nodeSelector: { disk: 'ssd' } } })}`);
  kubectl('delete', 'pod', 'web', '--force', '--grace-period=0');
  kubectl('label', 'node', 'node-1', 'disk=ssd');
  cluster.start('kubelet/node-1');
  cluster.run('30s');
  const entries = [...cluster.entries()].slice(cluster.bootEnd);
  assert.ok(entries.some(({ actor, request }) => actor === 'kubelet/node-1'
    && request?.verb === 'get' && request.resource === 'nodes'));
  assert.deepEqual(entries.filter(({ op }) => op === 'runPodSandbox'), []);
});
