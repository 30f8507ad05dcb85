// Tests dynamic volume provisioning as it works in a kind cluster: which claims
// get a volume, on which node, and when the volume is deleted.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';

const DATABASE = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
      - name: c
        image: busybox:1.36
        command: [sh, -c, 'hostname >> /data/log; sleep 99999']
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`;

function claim(name: string, more = ''): string {
  return `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
${more}`;
}

function kubectl(cluster: Cluster, args: string, stdin?: string): string {
  const run = cluster.kubectl(args.split(' '), stdin);
  cluster.runUntil(() => run.result !== undefined, 60_000);
  return `${run.result?.stdout}${run.result?.stderr}`;
}

function volumes(cluster: Cluster): readonly v1.PersistentVolume[] {
  return cluster.objects('persistentvolumes');
}

test('a database gets its disks, keeps them, and they go with its claims',
  () => {
    const cluster = createCluster({ nodes: 3, seed: 1 });
    kubectl(cluster, 'apply -f -', DATABASE);
    cluster.run('1m');
    const pod = cluster.object<v1.Pod>('pods', 'default/db-0')!;
    assert.equal(pod.status.phase, 'Running');
    assert.equal(volumes(cluster).length, 2);
    for (const { metadata, spec, status } of volumes(cluster)) {
      assert.equal(status.phase, 'Bound');
      assert.equal(metadata.name, `pvc-${spec.claimRef?.uid}`);
      const user = cluster.object<v1.Pod>('pods',
        `default/${spec.claimRef?.name?.replace('data-', '')}`);
      assert.deepEqual(
        spec.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions,
        [{ key: 'kubernetes.io/hostname', operator: 'In',
          values: [user?.spec.nodeName] }]);
    }
    kubectl(cluster, 'delete pod db-0');
    cluster.run('1m');
    const next = cluster.object<v1.Pod>('pods', 'default/db-0')!;
    assert.notEqual(next.metadata.uid, pod.metadata.uid);
    assert.equal(next.spec.nodeName, pod.spec.nodeName);
    assert.equal(kubectl(cluster, 'exec db-0 -- cat /data/log'),
      'db-0\ndb-0\n');
    kubectl(cluster, 'delete statefulset db');
    cluster.run('1m');
    assert.equal(volumes(cluster).length, 2);
    kubectl(cluster, 'delete pvc --all');
    cluster.run('10s');
    assert.deepEqual(volumes(cluster), []);
    kubectl(cluster, 'apply -f -', DATABASE);
    cluster.run('1m');
    assert.equal(kubectl(cluster, 'exec db-0 -- cat /data/log'), 'db-0\n');
  });

test('the class is there once somebody asks, as old as the cluster', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.run('10s');
  kubectl(cluster, 'get pods,pvc,pv -A');
  const before = cluster.components;
  assert.deepEqual(cluster.objects('storageclasses.storage.k8s.io'), []);
  assert.ok(!before.includes('local-path-provisioner'));
  assert.match(kubectl(cluster, 'get sc'), new RegExp('^NAME .*\nstandard '
    + String.raw`\(default\) +rancher\.io/local-path +Delete +`
    + String.raw`WaitForFirstConsumer +false +70s\n$`));
  assert.ok(cluster.components.includes('local-path-provisioner'));
  kubectl(cluster, 'delete sc standard');
  assert.equal(kubectl(cluster, 'get sc'), 'No resources found\n');
});

test('whoever brings a default class of his own has claims get that', () => {
  const cluster = createCluster({ seed: 1 });
  kubectl(cluster, 'apply -f -', `
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: zoned
  annotations: {storageclass.kubernetes.io/is-default-class: 'true'}
provisioner: rancher.io/local-path
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Retain
`);
  kubectl(cluster, 'apply -f -', `${claim('data')}
---
apiVersion: v1
kind: Pod
metadata: {name: user}
spec:
  volumes: [{name: d, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: c, image: 'nginx:1.27'}]
`);
  cluster.run('20s');
  const [volume] = volumes(cluster);
  assert.equal(volume?.spec.storageClassName, 'zoned');
  kubectl(cluster, 'delete pod/user pvc/data');
  cluster.run('1m');
  assert.deepEqual(volumes(cluster).map(({ status }) => status.phase),
    ['Released']);
});

test('what a folder of one node cannot be is refused, in words', () => {
  const cluster = createCluster({ seed: 1 });
  const shared = claim('shared').replace('ReadWriteOnce', 'ReadWriteMany');
  kubectl(cluster, 'apply -f -', `${shared}
---
apiVersion: v1
kind: Pod
metadata: {name: user}
spec:
  volumes: [{name: d, persistentVolumeClaim: {claimName: shared}}]
  containers: [{name: c, image: 'nginx:1.27'}]
`);
  cluster.run('20s');
  const told = cluster.objects<v1.Event>('events')
    .filter(({ reason }) => reason === 'ProvisioningFailed');
  assert.deepEqual(told.map(({ message, count }) => [message, count]), [[
    'NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access '
    + 'modes', 2,
  ]]);
  assert.deepEqual(volumes(cluster), []);
});

test('a cluster may be without a class, and then claims wait', () => {
  const cluster = createCluster({ seed: 1, storage: 'none' });
  kubectl(cluster, 'apply -f -', claim('data'));
  cluster.run('20s');
  assert.equal(kubectl(cluster, 'get sc'), 'No resources found\n');
  assert.match(kubectl(cluster, 'describe pvc data'), /FailedBinding.*no per/);
  assert.throws(() => createCluster({ storage: 'nfs' as 'none' }),
    /^Error: expected storage as 'standard' or 'none', found "nfs"$/);
});
