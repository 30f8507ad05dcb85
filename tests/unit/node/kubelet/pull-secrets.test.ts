// Tests a Pod whose imagePullSecrets do not exist.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { v1 } from '@clusterwright/engine';
import { apply, kubectl } from '../../../harness/sync-kubectl.ts';

test('a Pod runs without its pull secret, and an Event says so', () => {
  const cluster = createCluster();
  kubectl(cluster, 'create secret generic there');
  apply(cluster, JSON.stringify({
    apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' },
    spec: {
      imagePullSecrets: [{ name: 'one' }, { name: 'there' }, { name: 'two' }],
      containers: [{ name: 'c', image: 'nginx:1.27' }],
    },
  }));
  cluster.run('10s');
  const [pod] = cluster.objects<v1.Pod>('pods');
  assert.equal(pod?.status.phase, 'Running');
  assert.match(kubectl(cluster, 'get events'),
    /Warning +FailedToRetrieveImagePullSecret .* pull secrets \(one, two\); /);
});
