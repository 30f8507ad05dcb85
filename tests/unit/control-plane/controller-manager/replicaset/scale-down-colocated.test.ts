// Puts two Pods on node-1 and a much newer Pod on node-2, scales down by one
// replica, and returns the nodes of the remaining Pods.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { v1 } from '@clusterwright/engine';

function nodesLeft(kind: 'Deployment' | 'ReplicaSet'): readonly string[] {
  const cluster = createCluster({ nodes: 2, seed: 1 });
  const spec = {
    replicas: 2, selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    },
  };
  const manifest = JSON.stringify({
    apiVersion: 'apps/v1', kind, metadata: { name: 'web' }, spec,
  });
  const scale = (to: number): unknown =>
    cluster.kubectl(['scale', `${kind}/web`, `--replicas=${to}`]);
  cluster.kubectl(['cordon', 'node-2']);
  cluster.kubectl(['apply', '-f', '-'], manifest);
  cluster.run('10m');
  cluster.kubectl(['uncordon', 'node-2']);
  cluster.kubectl(['cordon', 'node-1']);
  scale(3);
  cluster.run('10s');
  scale(2);
  cluster.run('1m');
  return cluster.objects<v1.Pod>('pods')
    .map(({ spec: { nodeName = '' } }) => nodeName).sort();
}

test('of a Deployment, the one with a neighbour goes first', () => {
  assert.deepEqual(nodesLeft('Deployment'), ['node-1', 'node-2']);
});

test('of a set that nobody owns, the younger one goes first', () => {
  assert.deepEqual(nodesLeft('ReplicaSet'), ['node-1', 'node-1']);
});
