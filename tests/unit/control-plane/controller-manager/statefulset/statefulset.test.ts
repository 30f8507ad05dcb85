// Tests StatefulSets in a full cluster: the lifecycle of their claims, and
// which Pods they update.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';
import type * as appsv1
  from '../../../../../engine/machinery/api/appsv1.ts';
import { apply, kubectl } from '../../../../harness/sync-kubectl.ts';

const CLAIM = {
  metadata: { name: 'data' },
  spec: {
    accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } },
  },
};

function setOf(spec: object): string {
  const container = {
    name: 'c', image: 'busybox:1.36', command: ['sleep', '3600'],
  };
  return JSON.stringify({
    apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 's' },
    spec: {
      selector: { matchLabels: { app: 's' } },
      template: {
        metadata: { labels: { app: 's' } },
        spec: { terminationGracePeriodSeconds: 1, containers: [container] },
      },
      ...spec,
    },
  });
}

function addVolumes(cluster: Cluster, count: number): void {
  for (let i = 0; i < count; i += 1) {
    apply(cluster, JSON.stringify({
      apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: `v${i}` },
      spec: {
        capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'],
        hostPath: { path: '/data' },
      },
    }));
  }
}

function namesOf(cluster: Cluster, resource: string): readonly string[] {
  return cluster.objects(resource).map(({ metadata: { name } }) => name).sort();
}

const CLAIMS = 'persistentvolumeclaims';

test('claims go as the retention policy says', () => {
  for (const [whenScaled, whenDeleted, afterScaling, afterDeletion] of [
    ['Delete', 'Delete', ['data-s-0'], []],
    ['Delete', 'Retain', ['data-s-0'], ['data-s-0']],
    ['Retain', 'Delete', ['data-s-0', 'data-s-1'], []],
    ['Retain', 'Retain', ['data-s-0', 'data-s-1'], ['data-s-0', 'data-s-1']],
  ] as const) {
    const cluster = createCluster();
    addVolumes(cluster, 2);
    apply(cluster, setOf({
      replicas: 2, volumeClaimTemplates: [CLAIM],
      persistentVolumeClaimRetentionPolicy: { whenScaled, whenDeleted },
    }));
    cluster.run('20s');
    assert.deepEqual(namesOf(cluster, CLAIMS), ['data-s-0', 'data-s-1']);
    kubectl(cluster, 'scale sts s --replicas=1');
    cluster.run('20s');
    assert.deepEqual(namesOf(cluster, CLAIMS), afterScaling);
    kubectl(cluster, 'delete sts s');
    cluster.run('20s');
    assert.deepEqual(namesOf(cluster, CLAIMS), afterDeletion);
  }
});

test('a claim template is a whole object, whether or not it says so', () => {
  const type = { apiVersion: 'v1', kind: 'PersistentVolumeClaim' };
  for (const claim of [CLAIM, { ...type, ...CLAIM }]) {
    const cluster = createCluster();
    apply(cluster, setOf({ volumeClaimTemplates: [claim] }));
    const [set] = cluster.objects<appsv1.StatefulSet>('statefulsets.apps');
    const [stored] = set!.spec.volumeClaimTemplates!;
    assert.deepEqual(stored, {
      ...type, ...CLAIM, spec: { ...CLAIM.spec, volumeMode: 'Filesystem' },
      status: { phase: 'Pending' },
    });
  }
});

test('a set that grows again gets new claims for those that went', () => {
  const cluster = createCluster();
  addVolumes(cluster, 4);
  apply(cluster, setOf({
    replicas: 2, volumeClaimTemplates: [CLAIM],
    persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' },
  }));
  cluster.run('20s');
  const uidOf = (): string | undefined =>
    cluster.object(CLAIMS, 'default/data-s-1')?.metadata.uid;
  const before = uidOf();
  kubectl(cluster, 'scale sts s --replicas=1');
  kubectl(cluster, 'scale sts s --replicas=2');
  cluster.run('30s');
  assert.deepEqual(namesOf(cluster, 'pods'), ['s-0', 's-1']);
  assert.notEqual(uidOf(), undefined);
  assert.notEqual(uidOf(), before);
});

test('a claim that is deleted under a Pod that waits is made again', () => {
  const cluster = createCluster();
  apply(cluster, setOf({ volumeClaimTemplates: [CLAIM] }));
  cluster.run('10s');
  kubectl(cluster, 'delete pvc data-s-0');
  cluster.run('10s');
  addVolumes(cluster, 1);
  cluster.run('30s');
  assert.deepEqual(namesOf(cluster, CLAIMS), ['data-s-0']);
  const [pod] = cluster.objects<v1.Pod>('pods');
  assert.equal(pod?.status.phase, 'Running');
});

test('the partition counts from the first ordinal', () => {
  const cluster = createCluster();
  apply(cluster, setOf({
    replicas: 3, ordinals: { start: 5 },
    updateStrategy: { rollingUpdate: { partition: 2 } },
  }));
  cluster.run('20s');
  kubectl(cluster, 'set image sts/s c=busybox:1.35');
  cluster.run('30s');
  kubectl(cluster, 'delete pod s-5');
  cluster.run('10s');
  assert.deepEqual(cluster.objects<v1.Pod>('pods')
    .filter(({ spec }) => spec.containers[0]!.image === 'busybox:1.35')
    .map(({ metadata }) => metadata.name), ['s-7']);
});

test('with OnDelete the current revision stays', () => {
  const cluster = createCluster();
  apply(cluster, setOf({ updateStrategy: { type: 'OnDelete' } }));
  cluster.run('10s');
  const revisions = (): readonly (string | undefined)[] => {
    const { status }
      = cluster.object<appsv1.StatefulSet>('statefulsets.apps', 'default/s')!;
    return [status.currentRevision, status.updateRevision];
  };
  const [first] = revisions();
  kubectl(cluster, 'set image sts/s c=busybox:1.35');
  kubectl(cluster, 'delete pod s-0');
  cluster.run('10s');
  const [current, update] = revisions();
  assert.equal(current, first);
  assert.notEqual(update, first);
});

test('a set of a million begins with its first Pod', () => {
  const cluster = createCluster();
  apply(cluster, setOf({ replicas: 1_000_000 }));
  cluster.run('5s');
  assert.ok(namesOf(cluster, 'pods').includes('s-1'));
});
