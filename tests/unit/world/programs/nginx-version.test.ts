// Tests `nginx -v` in a simulated container.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';

test('nginx -v says the version of its image, and ends', () => {
  const cluster = createCluster({});
  cluster.shell('kubectl run web --image=nginx:1.16.1-alpine');
  cluster.run('30s');
  const asked = cluster.shell('kubectl exec web -- nginx -v');
  cluster.run('1s');
  assert.deepEqual(asked.result,
    { stdout: '', stderr: 'nginx version: nginx/1.16.1\n', code: 0 });
});
