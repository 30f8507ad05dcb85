// Tests that `runUntil('converged')` waits until the cluster has reached its
// desired state.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster, isTerminating } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';
import { WEB } from '../../harness/web.ts';

function nodesOf(cluster: Cluster): string[] {
  return cluster.objects<v1.Pod>('pods').filter((pod) => !isTerminating(pod))
    .map(({ spec }) => spec.nodeName ?? 'none');
}

/** Creates a cluster with three ready Pods. */
function withWeb(): Cluster {
  const cluster = createCluster({ nodes: 3 });
  cluster.kubectl(['apply', '-f', '-'], WEB);
  assert.ok(cluster.runUntil('converged'));
  assert.equal(nodesOf(cluster).length, 3);
  return cluster;
}

test('a command that has just been typed is waited for', () => {
  const cluster = withWeb();
  cluster.kubectl(['scale', 'deploy/web', '--replicas=5']);
  assert.ok(cluster.runUntil('converged'));
  assert.equal(nodesOf(cluster).length, 5);
  cluster.kubectl(['delete', 'deploy/web', '--wait=false']);
  assert.ok(cluster.runUntil('converged'));
  assert.deepEqual(nodesOf(cluster), []);
});

test('a refused command is told in kubectl\'s words', async () => {
  const wrong = WEB.replace('replicas', 'replica');
  const refusal = {
    name: 'Error',
    message: /^kubectl apply -f -: Error .+unknown field "spec.replica"/,
  };
  const cluster = createCluster();
  cluster.kubectl(['apply', '-f', '-'], wrong);
  assert.throws(() => cluster.runUntil('converged'), refusal);
  assert.ok(cluster.runUntil('converged'), 'it is told once');
  cluster.kubectl(['apply', '-f', '-'], wrong);
  await assert.rejects(cluster.runUntilAsync('converged'), refusal);
});

test('a command that fails before or after is its caller\'s affair', () => {
  const cluster = withWeb();
  cluster.kubectl(['get', 'pod', 'nobody']);
  cluster.run('1s');
  assert.ok(cluster.runUntil('converged'));
  cluster.kubectl(['scale', 'deploy/web', '--replicas=500']);
  cluster.run('1s');
  const status = cluster.kubectl(
    ['rollout', 'status', 'deploy/web', '--timeout=5s'],
  );
  assert.equal(cluster.runUntil('converged', 20_000), false);
  assert.equal(status.result?.code, 1);
});

test('a command that watches or waits for ever holds nothing up', () => {
  const cluster = withWeb();
  const [pod] = cluster.objects('pods');
  for (const line of [
    'get pods --watch', `logs -f ${pod!.metadata.name}`,
    `exec ${pod!.metadata.name} -- sleep 3000`,
  ]) {
    const command = cluster.kubectl(line.split(' '));
    assert.ok(cluster.runUntil('converged', 1_000), line);
    assert.equal(command.result, undefined, line);
  }
});

for (const [what, harm] of Object.entries({
  'a node that lost its power': (cluster, node) => cluster.crash(node),
  'a kubelet that ended': (cluster, node) => cluster.crash(`kubelet/${node}`),
  'a node that is cut off': (cluster, node) =>
    cluster.partition([node], ['kube-apiserver']),
} satisfies Record<string, (cluster: Cluster, node: string) => void>)) {
  test(`Pods of ${what} are replaced first`, () => {
    const cluster = withWeb();
    const [node = ''] = nodesOf(cluster);
    harm(cluster, node);
    assert.equal(cluster.runUntil('converged', 240_000), false);
    assert.ok(cluster.runUntil('converged'));
    assert.equal(nodesOf(cluster).length, 3);
    assert.ok(!nodesOf(cluster).includes(node));
  });
}

test('a DaemonSet does without a node that is dead', () => {
  const cluster = createCluster({ nodes: 3 });
  cluster.kubectl(['apply', '-f', '-'], WEB.replace('Deployment', 'DaemonSet')
    .replace('replicas: 3', 'minReadySeconds: 0'));
  assert.ok(cluster.runUntil('converged'));
  cluster.crash('node-2');
  assert.equal(cluster.runUntil('converged', 30_000), false);
  assert.ok(cluster.runUntil('converged', 60_000));
});

test('a machine that is back has to start its Pods again', () => {
  const cluster = withWeb();
  cluster.run('10s');
  const [node = ''] = nodesOf(cluster);
  cluster.crash(node);
  void cluster.start(node);
  assert.ok(cluster.runUntil('converged'));
  const restarts = cluster.objects<v1.Pod>('pods').map(({ status }) =>
    status.containerStatuses![0]!.restartCount);
  assert.deepEqual(restarts.sort(), [0, 0, 1]);
});

test('who asks for what there cannot be is told the right name', () => {
  const cluster = withWeb();
  const [pod] = cluster.objects('pods');
  const { name } = pod!.metadata;
  const fails = (ask: () => unknown, message: string | RegExp): void =>
    assert.throws(ask, { name: 'Error', message });
  fails(() => cluster.objects('deployments'),
    'expected deployments.apps, found "deployments"');
  fails(() => cluster.object('Pod', `default/${name}`),
    'expected pods, found "Pod"');
  fails(() => cluster.objects('nonsense'),
    /^expected configmaps, .+, storageclasses\.storage\.k8s\.io, found "nons/);
  fails(() => cluster.objects('pods.apps'), /^expected configmaps, /);
  fails(() => cluster.object('pods', 'web'),
    'expected a key of pods such as default/web, found "web"');
  fails(() => cluster.object('nodes', 'default/node-1'),
    'expected a key of nodes such as node-1, found "default/node-1"');
  assert.equal(cluster.object('pods', 'default/nobody'), undefined);
  assert.deepEqual(cluster.objects('secrets'), []);
  assert.deepEqual(cluster.objects('ships.example.com'), [], 'not yet defined');
});
