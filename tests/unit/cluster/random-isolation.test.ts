// Tests that unrelated activity does not change the random timing and names of
// a Deployment's Pods.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster } from '@clusterwright/engine';

const MANIFEST = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 4
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: busybox:1.36, command: [sleep, "3600"]}
`;

/** Lists the time, author, verb and key of every write to the Deployment's
 *  Pods. */
function writesOf(meanwhile: (cluster: Cluster) => void): readonly string[] {
  const cluster = createCluster({ nodes: 3 });
  cluster.run('5s');
  meanwhile(cluster);
  cluster.run('5s');
  cluster.kubectl(['apply', '-f', '-'], MANIFEST);
  cluster.run('30s');
  return [...cluster.journal.entries()].flatMap((entry) =>
    entry.kind === 'stored' && entry.resource === 'pods'
      ? [`${entry.at} ${entry.by} ${entry.verb} ${entry.key}`] : []);
}

const alone = writesOf(() => {});

test('requests of others leave the times and names of Pods alone', () => {
  assert.ok(alone.length > 4 * 4, `${alone.length} writes`);
  assert.deepEqual(writesOf((cluster) => {
    for (let i = 0; i < 5; i += 1) cluster.kubectl(['get', 'nodes']);
  }), alone);
});

test('objects of others leave the times and names of Pods alone', () => {
  assert.deepEqual(writesOf((cluster) => {
    cluster.kubectl(['create', 'configmap', 'other', '--from-literal=a=b']);
    cluster.kubectl(['create', 'namespace', 'other']);
  }), alone);
});
