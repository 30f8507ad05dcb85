// Tests a Pod that is recreated under the same name while its kubelet is
// partitioned from the API server.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { v1 } from '@clusterwright/engine';

const CONTROL_PLANE = ['etcd', 'kube-apiserver', 'kube-scheduler'];

/** A Pod that tolerates every taint, so it is never evicted from an unreachable
 *  node. */
const WEB = `
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: node-1
  tolerations: [{operator: Exists}]
  containers: [{name: web, image: "nginx:1.27"}]
`;

test('after a relist, the old Pod stops and the new one starts', () => {
  const cluster = createCluster({ nodes: 1, seed: 1 });
  const containerOf = (): v1.ContainerStatus | undefined => cluster
    .object<v1.Pod>('pods', 'default/web')?.status?.containerStatuses?.[0];
  cluster.kubectl(['apply', '-f', '-'], WEB);
  cluster.run('20s');
  const before = containerOf();
  assert.equal(before?.ready, true);
  cluster.partition(['node-1'], CONTROL_PLANE);
  cluster.kubectl(['delete', 'pod', 'web', '--force']);
  cluster.run('1s');
  cluster.kubectl(['apply', '-f', '-'], WEB);
  // Break the kubelet's watch and expire it, so that the kubelet must relist.
  cluster.run('2m');
  cluster.expireWatches();
  cluster.heal();
  cluster.run('2m');
  const after = containerOf();
  assert.equal(after?.ready, true);
  assert.notEqual(after.containerID, before.containerID);
});
