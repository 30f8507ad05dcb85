// Tests how DaemonSets update and replace their Pods in a full cluster.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';
import { apply, kubectl } from '../../../../harness/sync-kubectl.ts';

function setOf(rollingUpdate: object, more: object = {}): string {
  const container = {
    name: 'c', image: 'busybox:1.36', command: ['sleep', '3600'],
  };
  return JSON.stringify({
    apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: { name: 'd' },
    spec: {
      updateStrategy: { rollingUpdate },
      selector: { matchLabels: { app: 'd' } },
      template: {
        metadata: { labels: { app: 'd' } },
        spec: {
          terminationGracePeriodSeconds: 1, containers: [container], ...more,
        },
      },
    },
  });
}

function podsIn(cluster: Cluster): readonly v1.Pod[] {
  return cluster.objects<v1.Pod>('pods');
}

test('with a surge the new Pod comes up beside the old one', () => {
  const cluster = createCluster({ nodes: 3 });
  apply(cluster, setOf({ maxSurge: 1, maxUnavailable: 0 }));
  cluster.run('10s');
  kubectl(cluster, 'set image daemonset/d c=busybox:1.35');
  let most = 0;
  let fewestReady = 3;
  for (let i = 0; i < 120; i += 1) {
    cluster.run('500ms');
    const pods = podsIn(cluster);
    most = Math.max(most, pods.filter(({ metadata }) =>
      metadata.deletionTimestamp === undefined).length);
    const readyOn = new Set(pods.filter(({ status }) =>
      status.conditions?.some(({ type, status: is }) =>
        type === 'Ready' && is === 'True')).map(({ spec }) => spec.nodeName));
    fewestReady = Math.min(fewestReady, readyOn.size);
  }
  assert.deepEqual([most, fewestReady], [4, 3]);
  assert.deepEqual(podsIn(cluster).map(({ spec }) => spec.containers[0]!.image),
    ['busybox:1.35', 'busybox:1.35', 'busybox:1.35']);
  assert.match(kubectl(cluster, 'rollout status daemonset/d'),
    /successfully rolled out/);
});

test('the first Pod that fails is replaced at once, with each template', () => {
  const cluster = createCluster();
  apply(cluster, setOf({}, { schedulerName: 'nobody' }));
  const fail = (): string => {
    const { name } = podsIn(cluster)[0]!.metadata;
    kubectl(cluster, `patch pod ${name} --subresource=status `
      + '-p {"status":{"phase":"Failed"}}');
    return name;
  };
  /** Marks the Pod as failed, and returns whether it has been replaced 100 ms
   *  later. */
  const isReplacedAtOnce = (): boolean => {
    const name = fail();
    cluster.run('100ms');
    return podsIn(cluster)[0]!.metadata.name !== name;
  };
  cluster.run('100ms');
  assert.deepEqual([isReplacedAtOnce(), isReplacedAtOnce()], [true, false]);
  cluster.run('1s');
  kubectl(cluster, 'set image daemonset/d c=busybox:1.35');
  cluster.run('3s');
  assert.equal(isReplacedAtOnce(), true);
});

test('a Pod with another label is let go, and its node gets a new one', () => {
  const cluster = createCluster({ nodes: 2 });
  apply(cluster, setOf({}));
  cluster.run('10s');
  const [{ metadata: { name } } = assert.fail()] = podsIn(cluster);
  kubectl(cluster, `label pod ${name} app=under-repair --overwrite`);
  cluster.run('10s');
  const owned = podsIn(cluster).filter(({ metadata }) =>
    metadata.ownerReferences !== undefined);
  assert.deepEqual(owned.map(({ spec }) => spec.nodeName).sort(),
    ['node-1', 'node-2']);
  assert.ok(podsIn(cluster).some(({ metadata }) => metadata.name === name));
  assert.ok(!owned.some(({ metadata }) => metadata.name === name));
});
