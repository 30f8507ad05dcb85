// Tests images whose simulated behavior is set through the `images` option.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type {
  Cluster, ClusterOptions, v1,
} from '@clusterwright/engine';

function played(
  runs: NonNullable<ClusterOptions['images']>[string],
  container: object = {},
): Cluster {
  const cluster = createCluster({ images: { 'acme/app': runs } });
  cluster.kubectl(['create', '-f', '-'], JSON.stringify({
    apiVersion: 'v1', kind: 'Pod', metadata: { name: 'app' },
    spec: {
      terminationGracePeriodSeconds: 5,
      containers: [{ name: 'c', image: 'acme/app:1.4', ...container }],
    },
  }));
  return cluster;
}

function statusOf(cluster: Cluster): v1.ContainerStatus {
  const pod = cluster.object<v1.Pod>('pods', 'default/app');
  return pod!.status!.containerStatuses![0]!;
}

function probe(path: string): object {
  const httpGet = { path, port: 8080 };
  return {
    ports: [{ containerPort: 8080 }],
    readinessProbe: { httpGet, periodSeconds: 1 },
  };
}

test('an image that starts in 40 s is ready then', () => {
  const cluster = played({ startsIn: '40s' }, probe('/ready'));
  cluster.run('35s');
  assert.equal(statusOf(cluster).ready, false);
  cluster.run('15s');
  assert.equal(statusOf(cluster).ready, true);
});

test('a path that an image does not serve is not found', () => {
  const serves = { '/ready': 200, '/sick': 503 };
  for (const [path, isReady] of [
    ['/ready', true], ['/sick', false], ['/other', false],
  ] as const) {
    const cluster = played({ serves }, probe(path));
    cluster.run('10s');
    assert.equal(statusOf(cluster).ready, isReady, path);
  }
});

test('an image that wants more than its limit is killed for it', () => {
  const memory = { '0s': '50Mi', '30s': '300Mi' };
  const resources = { limits: { memory: '128Mi' } };
  const cluster = played({ memory }, { resources });
  cluster.run('25s');
  assert.equal(statusOf(cluster).restartCount, 0);
  cluster.run('10s');
  const { restartCount, lastState } = statusOf(cluster);
  assert.equal(restartCount, 1);
  assert.equal(lastState?.terminated?.reason, 'OOMKilled');
  assert.equal(lastState?.terminated?.exitCode, 137);
});

test('an image ends by itself, and says something first', () => {
  const cluster = played({
    exits: { after: '10s', code: 3 }, says: ['begins'],
  });
  cluster.run('15s');
  assert.equal(statusOf(cluster).lastState?.terminated?.exitCode, 3);
  const logs = cluster.kubectl(['logs', 'app', '-p']);
  cluster.run('1s');
  assert.equal(logs.result?.stdout, 'begins\n');
});

test('an image that ignores SIGTERM is killed after its grace', () => {
  const taken = [{}, { ignores: ['SIGTERM'] }].map((runs) => {
    const cluster = played(runs);
    cluster.run('10s');
    const { now } = cluster;
    cluster.kubectl(['delete', 'pod', 'app']);
    cluster.runUntil(() =>
      cluster.object('pods', 'default/app') === undefined);
    return cluster.now - now;
  });
  assert.ok(taken[0]! < 2_000, `${taken[0]}`);
  assert.ok(taken[1]! > 5_000, `${taken[1]}`);
});

test('a description that cannot be meant is refused at once', () => {
  assert.throws(() => played({ startsIn: 'soon' }), /expected a duration/);
});
