// Tests resizing a running Pod's CPU and memory in place.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Cluster } from '../../../../engine/index.ts';
import {
  create, oneNode, podOf, podRunning, POLITE, trouble, written,
} from '../node-run.ts';

function resize(cluster: Cluster, name: string, resources: object): string {
  const containers = [{ name: 'main', resources }];
  const run = cluster.kubectl(['patch', 'pod', name, '--subresource=resize',
    '-p', JSON.stringify({ spec: { containers } })]);
  cluster.run(100);
  return `${run.result?.stdout}${run.result?.stderr}`;
}

const small = { requests: { cpu: '1', memory: '100Mi' } };
const now = (cluster: Cluster, name = 'p') =>
  podOf(cluster, name)!.status!.containerStatuses![0]!;
const conditions = (cluster: Cluster, name = 'p') =>
  podOf(cluster, name)!.status!.conditions!
    .filter(({ type }) => type.startsWith('PodResize'));

test('a Pod gets more of its node without a restart', () => {
  const cluster = oneNode();
  create(cluster, podRunning('p', POLITE, { resources: small }));
  cluster.run(5_000);
  assert.match(resize(cluster, 'p', { requests: { cpu: '2' } }), /patched/);
  assert.deepEqual(conditions(cluster).map(({ type, status }) =>
    [type, status]), [['PodResizeInProgress', 'True']]);
  cluster.run(3_000);
  assert.deepEqual(conditions(cluster), []);
  const { restartCount, allocatedResources, resources } = now(cluster);
  assert.equal(restartCount, 0);
  assert.deepEqual(allocatedResources, { cpu: '2', memory: '100Mi' });
  assert.deepEqual(resources, { requests: { cpu: '2', memory: '100Mi' } });
  const summary = JSON.stringify({
    containers: [{
      name: 'main', resources: { requests: { cpu: '2', memory: '100Mi' } },
    }],
    generation: 2,
  });
  for (const line of [`ResizeStarted: Pod resize started: ${summary}`,
    `ResizeCompleted: Pod resize completed: ${summary}`]) {
    assert.ok(written(cluster).includes(line), line);
  }
  assert.deepEqual(trouble(cluster), []);
});

test('a container restarts if its resize policy requires it', () => {
  const cluster = oneNode();
  const resizePolicy = [
    { resourceName: 'memory', restartPolicy: 'RestartContainer' },
    { resourceName: 'cpu', restartPolicy: 'NotRequired' },
  ];
  create(cluster, podRunning('p', POLITE, { resources: small, resizePolicy }));
  cluster.run(5_000);
  resize(cluster, 'p', { requests: { cpu: '2' } });
  cluster.run(3_000);
  assert.equal(now(cluster).restartCount, 0);
  resize(cluster, 'p', { requests: { memory: '200Mi' } });
  cluster.run(3_000);
  assert.equal(now(cluster).restartCount, 1);
  assert.ok(written(cluster).includes(
    'Killing: Container main resize requires restart'));
  assert.deepEqual(conditions(cluster), []);
});

test('what the node has no room for waits until another Pod leaves', () => {
  const cluster = oneNode();
  const resources = { requests: { cpu: '2' } };
  for (const name of ['p', 'q']) {
    create(cluster, podRunning(name, POLITE, { resources }));
  }
  cluster.run(5_000);
  resize(cluster, 'p', { requests: { cpu: '3' } });
  cluster.run(3_000);
  const [pending] = conditions(cluster);
  assert.deepEqual([pending?.type, pending?.reason, pending?.message],
    ['PodResizePending', 'Deferred', "Node didn't have enough resource: cpu, "
      + 'requested: 3000, used: 2000, capacity: 4000']);
  assert.deepEqual(now(cluster).allocatedResources, { cpu: '2' });
  cluster.kubectl(['delete', 'pod', 'q', '--wait=false']);
  cluster.run(5_000);
  assert.deepEqual(conditions(cluster), []);
  assert.deepEqual(now(cluster).allocatedResources, { cpu: '3' });
  assert.match(resize(cluster, 'p', { requests: { cpu: '64' } }), new RegExp(
    'pods "p" is forbidden: node didn\'t have enough allocatable resources: '
      + 'cpu, requested: 64000, allocatable: 4000'));
  assert.deepEqual(trouble(cluster), []);
});

test('a higher memory limit lets a container take more', () => {
  const cluster = oneNode();
  const resources = { limits: { cpu: '1', memory: '100Mi' } };
  create(cluster, podRunning('p', POLITE, { resources }));
  cluster.run(5_000);
  assert.match(resize(cluster, 'p', { limits: { memory: '200Mi' } }),
    /Pod QOS Class may not change as a result of resizing/);
  const more = { memory: '200Mi' };
  resize(cluster, 'p', { limits: more, requests: more });
  cluster.run(3_000);
  cluster.tell('shim/node-1', { takes: 'p/main', memory: '150Mi' });
  cluster.run(3_000);
  assert.equal(now(cluster).restartCount, 0);
  const less = { memory: '120Mi' };
  resize(cluster, 'p', { limits: less, requests: less });
  cluster.run(3_000);
  assert.deepEqual(conditions(cluster).map(({ type, reason }) =>
    [type, reason]), [['PodResizeInProgress', 'Error']]);
});
