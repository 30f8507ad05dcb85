// Tests binding claims to volumes in a full cluster, mainly failure cases.
// Another test compares the normal path with a recording of a real cluster
// (`pv-pvc`).

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';

/** The only directory under which Kubernetes deletes hostPath volumes. */
const TEMPORARY = ['', 'tmp', ''].join('/');

function volumeOf(name: string, more = ''): string {
  return `
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${name}}
spec:
  capacity: {storage: 2Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /data/${name}}
${more}`;
}

function claimOf(name: string, more = ''): string {
  return `
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ${name}}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
${more}`;
}

function podOf(claim: string): string {
  return `
apiVersion: v1
kind: Pod
metadata: {name: user}
spec:
  volumes: [{name: d, persistentVolumeClaim: {claimName: ${claim}}}]
  containers:
  - name: c
    image: busybox:1.36
    command: [sleep, "9999"]
    volumeMounts: [{name: d, mountPath: /d}]
`;
}

function classOf(name: string, more: string): string {
  return `
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: ${name}}
${more}`;
}

function kubectl(cluster: Cluster, args: string, stdin?: string): string {
  const run = cluster.kubectl(args.split(' '), stdin);
  cluster.runUntil(() => run.result !== undefined, 60_000);
  return `${run.result?.stdout}${run.result?.stderr}`;
}

function apply(cluster: Cluster, ...manifests: string[]): void {
  const said = kubectl(cluster, 'apply -f -', manifests.join('\n---\n'));
  assert.match(said, /^(\S+ created\n)+(Warning: .*Recycle.*\n)?$/);
}

/** Returns the distinct Events about an object, as 'Reason: message'. */
function toldOf(cluster: Cluster, name: string): string[] {
  const { items } = JSON.parse(kubectl(cluster, 'get events -o json')) as
    { readonly items: readonly v1.Event[] };
  return [...new Set(items.filter(({ involvedObject }) =>
    involvedObject.name === name)
    .map(({ reason, message }) => `${reason}: ${message}`))];
}

function phases(cluster: Cluster, plural: string): (string | undefined)[] {
  return cluster.objects<v1.PersistentVolumeClaim>(plural)
    .map(({ status }) => status.phase);
}

test('a Pod waits for a claim that is missing, and goes on with it', () => {
  const cluster = createCluster({ storage: 'none' });
  apply(cluster, podOf('data'));
  cluster.run('5s');
  assert.deepEqual(toldOf(cluster, 'user'), [
    'FailedScheduling: 0/1 nodes are available: persistentvolumeclaim "data" '
    + 'not found. not found',
  ]);
  apply(cluster, volumeOf('disk'), claimOf('data'));
  cluster.run('20s');
  assert.deepEqual(phases(cluster, 'pods'), ['Running']);
  assert.deepEqual(phases(cluster, 'persistentvolumes'), ['Bound']);
});

test('the smallest volume that will do is taken, and others are left', () => {
  const cluster = createCluster({ storage: 'none' });
  apply(cluster, volumeOf('large').replace('2Gi', '8Gi'), volumeOf('small'),
    volumeOf('tiny').replace('2Gi', '500Mi'), claimOf('one'), claimOf('two'),
    claimOf('three'));
  cluster.run('20s');
  const claims = cluster.objects<v1.PersistentVolumeClaim>(
    'persistentvolumeclaims');
  assert.deepEqual(
    claims.map(({ metadata: { name }, spec }) => [name, spec.volumeName]),
    [['one', 'small'], ['two', 'large'], ['three', undefined]]);
  assert.deepEqual(toldOf(cluster, 'three'), ['FailedBinding: no persistent '
    + 'volumes available for this claim and no storage class is set']);
});

test('a claim gets the volume that it names, or is told why not', () => {
  const cluster = createCluster({ storage: 'none' });
  apply(cluster, volumeOf('a'), volumeOf('b'),
    claimOf('first', '  volumeName: b'), claimOf('second', '  volumeName: b'),
    claimOf('third', '  volumeName: a').replace('1Gi', '3Gi'));
  cluster.run('5s');
  assert.deepEqual(phases(cluster, 'persistentvolumeclaims'),
    ['Bound', 'Pending', 'Pending']);
  assert.deepEqual(toldOf(cluster, 'second'),
    ['FailedBinding: volume "b" already bound to a different claim.']);
  assert.deepEqual(toldOf(cluster, 'third'), ['VolumeMismatch: Cannot bind to '
    + 'requested volume "a": requested PV is too small']);
});

test('a claim that names no class gets the default one', () => {
  const cluster = createCluster({ storage: 'none' });
  apply(cluster, classOf('standard', 'provisioner: example.com/disks').replace(
    '{name: standard}', '{name: standard, annotations: '
    + '{storageclass.kubernetes.io/is-default-class: "true"}}'));
  apply(cluster, claimOf('data'), claimOf('none', '  storageClassName: ""'));
  cluster.run('5s');
  const claims = cluster.objects<v1.PersistentVolumeClaim>(
    'persistentvolumeclaims');
  assert.deepEqual(claims.map(({ spec }) => spec.storageClassName),
    ['standard', '']);
  assert.match(toldOf(cluster, 'data').join(),
    /^ExternalProvisioning: .*'example.com\/disks'/);
  assert.match(kubectl(cluster, 'get sc'), /^NAME .*\nstandard \(default\) /);
});

test('what becomes of a volume whose claim goes is for its policy', () => {
  const cluster = createCluster({ storage: 'none' });
  const policy = '  persistentVolumeReclaimPolicy: ';
  apply(cluster, volumeOf('kept'), volumeOf('stuck', `${policy}Delete`),
    volumeOf('gone', `${policy}Delete`).replace('/data/', TEMPORARY),
    volumeOf('again', `${policy}Recycle`));
  const names = ['kept', 'stuck', 'gone', 'again'];
  apply(cluster, ...names.map((name) =>
    claimOf(name, `  volumeName: ${name}`)));
  cluster.run('5s');
  kubectl(cluster, 'delete pvc --all');
  cluster.run('5s');
  const left = cluster.objects<v1.PersistentVolume>('persistentvolumes');
  assert.deepEqual(
    left.map(({ metadata: { name }, status }) => [name, status.phase]),
    [['kept', 'Released'], ['stuck', 'Failed'], ['again', 'Available']]);
  assert.deepEqual(toldOf(cluster, 'stuck'), ['VolumeFailedDelete: host_path '
    + `deleter only supports ${TEMPORARY}.+ but received provided `
    + '/data/stuck']);
});

test('a claim whose volume is taken away is lost', () => {
  const cluster = createCluster({ storage: 'none' });
  apply(cluster, volumeOf('disk'), claimOf('data'));
  cluster.run('2s');
  kubectl(cluster, 'delete pv disk --wait=false');
  // The volume is in use, so it stays until its finalizer is removed.
  cluster.run('5s');
  assert.deepEqual(phases(cluster, 'persistentvolumes'), ['Bound']);
  kubectl(cluster,
    'patch pv disk --type=merge -p {"metadata":{"finalizers":null}}');
  cluster.run('5s');
  assert.deepEqual(phases(cluster, 'persistentvolumeclaims'), ['Lost']);
});

test('two Pods do not get the same local volume', () => {
  const cluster = createCluster({ nodes: 2, storage: 'none' });
  const local = (name: string, node: string): string => volumeOf(name,
    `  storageClassName: local
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
    {key: kubernetes.io/hostname, operator: In, values: [${node}]}]}]}}`)
    .replace('hostPath', 'local');
  apply(cluster, classOf('local', 'provisioner: kubernetes.io/no-provisioner\n'
    + 'volumeBindingMode: WaitForFirstConsumer'),
  local('left', 'node-1'), local('right', 'node-2'),
  ...['a', 'b', 'c'].flatMap((name) => [
    claimOf(name, '  storageClassName: local'),
    podOf(name).replace('name: user', `name: ${name}`),
  ]));
  cluster.run('20s');
  const pods = cluster.objects<v1.Pod>('pods');
  const taken = pods.map(({ spec }) => spec.nodeName);
  assert.deepEqual(taken.slice(0, 2).sort(), ['node-1', 'node-2']);
  assert.equal(taken[2], undefined);
  assert.match(toldOf(cluster, 'c').join(), new RegExp('0/2 nodes are '
    + 'available: 2 node\\(s\\) didn\'t find available persistent volumes to '
    + 'bind\\.'));
});

test('what a claim asks for must make sense, and stays', () => {
  const cluster = createCluster({ storage: 'none' });
  const refused = kubectl(cluster, 'create -f -',
    claimOf('data').replace('[ReadWriteOnce]', '[Both]').replace('1Gi', '0'));
  assert.match(refused, /spec\.accessModes: Unsupported value: "Both"/);
  assert.match(refused, /spec\.resources\[storage\]: Invalid value: "0"/);
  apply(cluster, claimOf('data'));
  const changed = kubectl(cluster, 'apply -f -',
    claimOf('data').replace('1Gi', '2Gi'));
  assert.match(changed, /spec: Forbidden: spec is immutable after creation/);
});

test('a claim grows only if its class allows it', () => {
  const cluster = createCluster({ storage: 'none' });
  const growing = 'provisioner: example.com/disks\nallowVolumeExpansion: true';
  apply(cluster, classOf('grows', growing),
    volumeOf('one', '  storageClassName: manual'),
    volumeOf('two', '  storageClassName: grows'),
    claimOf('fixed', '  storageClassName: manual'),
    claimOf('free', '  storageClassName: grows'));
  cluster.run('5s');
  const patch = '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}';
  const grow = (name: string): string =>
    kubectl(cluster, `patch pvc ${name} -p ${patch}`);
  assert.equal(grow('fixed'), 'Error from server (Forbidden): '
    + 'persistentvolumeclaims "fixed" is forbidden: only dynamically '
    + 'provisioned pvc can be resized and the storageclass that provisions the '
    + 'pvc must support resize\n');
  assert.equal(grow('free'), 'persistentvolumeclaim/free patched\n');
});
