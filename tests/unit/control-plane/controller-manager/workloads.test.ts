// Tests Jobs, CronJobs, DaemonSets and StatefulSets in a full cluster, in cases
// that the recordings of real clusters do not cover.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';
import { apply, kubectl } from '../../../harness/sync-kubectl.ts';

const POD = `
      terminationGracePeriodSeconds: 1
      containers:
      - {name: c, image: "busybox:1.36", command: [sleep, "3600"]}`;

function setOf(kind: string, more = ''): string {
  return `
apiVersion: apps/v1
kind: ${kind}
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:${POD}
${more}`;
}

function jobOf(more = '', command = 'sleep 3600'): string {
  return `
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
${more}
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
      - {name: c, image: "busybox:1.36", command: [sh, -c, ${command}]}`;
}

function podsOf(cluster: Cluster): string[] {
  return cluster.objects<v1.Pod>('pods')
    .map(({ metadata: { name } }) => name).sort();
}

function statusOf(cluster: Cluster): string {
  return kubectl(cluster, 'get job once').split('\n')[1]!.split(/\s+/)[1]!;
}

test('a Job that is deleted leaves no Pod behind', () => {
  const cluster = createCluster();
  apply(cluster, jobOf('  parallelism: 2\n  completions: 2'));
  cluster.run('5s');
  assert.equal(podsOf(cluster).length, 2);
  kubectl(cluster, 'delete job once');
  cluster.run('10s');
  assert.deepEqual(podsOf(cluster), []);
});

test('a Job has its time, and none while it is suspended', () => {
  const cluster = createCluster();
  apply(cluster, jobOf('  suspend: true\n  activeDeadlineSeconds: 20'));
  cluster.run('1m');
  assert.deepEqual([statusOf(cluster), podsOf(cluster)], ['Suspended', []]);
  kubectl(cluster, 'patch job once -p {"spec":{"suspend":false}}');
  cluster.run('10s');
  assert.deepEqual([statusOf(cluster), podsOf(cluster).length], ['Running', 1]);
  cluster.run('15s');
  assert.equal(statusOf(cluster), 'Failed');
  assert.match(kubectl(cluster, 'get events'), /DeadlineExceeded/);
});

test('a Job whose Pod keeps failing is given up after its limit', () => {
  const cluster = createCluster();
  apply(cluster, jobOf('  backoffLimit: 1', 'exit 3'));
  cluster.run('8s');
  assert.equal(podsOf(cluster).length, 1);
  cluster.run('30s');
  assert.deepEqual([statusOf(cluster), podsOf(cluster).length], ['Failed', 2]);
});

test('a CronJob that forbids it begins no second Job beside the first', () => {
  const cluster = createCluster();
  apply(cluster, `
apiVersion: batch/v1
kind: CronJob
metadata: {name: tick}
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: c, image: "busybox:1.36", command: [sleep, "90"]}
`);
  cluster.run('200s');
  assert.equal(cluster.objects('jobs.batch').length, 2);
  assert.match(kubectl(cluster, 'get events'), /JobAlreadyActive/);
});

test('a DaemonSet keeps off nodes whose taints its Pods do not tolerate',
  () => {
    const cluster = createCluster({ nodes: 3 });
    kubectl(cluster, 'taint nodes node-2 only=db:NoSchedule');
    apply(cluster, setOf('DaemonSet'));
    cluster.run('5s');
    const nodes = cluster.objects<v1.Pod>('pods').map(({ spec }) =>
      spec.nodeName).sort();
    assert.deepEqual(nodes, ['node-1', 'node-3']);
    kubectl(cluster, 'taint nodes node-3 gone=yes:NoExecute');
    cluster.run('5s');
    assert.equal(podsOf(cluster).length, 1);
  });

test('a DaemonSet replaces a Pod that failed, each time after a longer wait',
  () => {
    const cluster = createCluster();
    apply(cluster, setOf('DaemonSet').replace('spec:\n      term',
      'spec:\n      schedulerName: nobody\n      term'));
    cluster.run('5s');
    const seen = new Set<string>();
    for (const wait of ['100ms', '3s', '5s']) {
      const [name = ''] = podsOf(cluster);
      seen.add(name);
      kubectl(cluster, `patch pod ${name} --subresource=status `
        + '-p {"status":{"phase":"Failed"}}');
      cluster.run(wait);
      assert.notEqual(podsOf(cluster)[0], name, `replaced within ${wait}`);
    }
    assert.equal(seen.size, 3);
  });

test('a Pod of a StatefulSet finds its name and its storage again', () => {
  const cluster = createCluster({ nodes: 2 });
  const volumes = [1, 2].map((i) => `
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-${i}}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  hostPath: {path: /data}
`).join('---');
  apply(cluster, volumes);
  apply(cluster, setOf('StatefulSet', `  serviceName: web
  replicas: 2
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
`).replace('{name: c,',
    '{name: c, volumeMounts: [{name: data, mountPath: /d}],'));
  cluster.run('1m');
  assert.deepEqual(podsOf(cluster), ['web-0', 'web-1']);
  const claims = (): unknown[] =>
    cluster.objects<v1.PersistentVolumeClaim>('persistentvolumeclaims')
      .map(({ metadata: { name }, spec }) => [name, spec.volumeName]);
  const before = claims();
  assert.equal(before.length, 2);
  kubectl(cluster, 'delete pod web-0');
  cluster.run('10s');
  assert.deepEqual(podsOf(cluster), ['web-0', 'web-1']);
  assert.deepEqual(claims(), before);
});

test('a StatefulSet renews what lies above its partition, and no more', () => {
  const cluster = createCluster({ nodes: 2 });
  const partition = '  updateStrategy: {rollingUpdate: {partition: 2}}';
  apply(cluster, setOf('StatefulSet', `  replicas: 3\n${partition}`));
  cluster.run('20s');
  kubectl(cluster, 'set image statefulset/web c=busybox:1.35');
  cluster.run('30s');
  const images = cluster.objects<v1.Pod>('pods')
    .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
    .map(({ spec }) => spec.containers[0]!.image);
  assert.deepEqual(images, ['busybox:1.36', 'busybox:1.36', 'busybox:1.35']);
});

test('kubectl rollout follows a DaemonSet and a StatefulSet, too', () => {
  const cluster = createCluster({ nodes: 2 });
  for (const [kind, said] of [
    ['DaemonSet', [
      'daemonset.apps/web restarted',
      'Waiting for daemon set "web" rollout to finish: 1 out of 2 new pods '
      + 'have been updated...',
      'daemon set "web" successfully rolled out',
    ]],
    ['StatefulSet', [
      'statefulset.apps/web restarted',
      'Waiting for 1 pods to be ready...',
      'partitioned roll out complete: 1 new pods have been updated...',
    ]],
  ] as const) {
    apply(cluster, setOf(kind));
    cluster.run('10s');
    const lines = kubectl(cluster, `rollout restart ${kind}/web`)
      + kubectl(cluster, `rollout status ${kind}/web`);
    for (const line of said) assert.ok(lines.includes(`${line}\n`), lines);
  }
});

for (const kind of ['Deployment', 'DaemonSet', 'StatefulSet']) {
  test(`Pods of a ${kind} count as available after minReadySeconds`, () => {
    const cluster = createCluster({ nodes: 2, seed: '1' });
    cluster.tell('registry', { image: 'busybox:1.36', pull: '4s' });
    apply(cluster, setOf(kind, '  minReadySeconds: 5'));
    const available = (): number => {
      const [set] = cluster.objects(`${kind.toLowerCase()}s.apps`);
      const { status = {} } = set as { status?: {
        availableReplicas?: number; numberAvailable?: number;
      } };
      return status.availableReplicas ?? status.numberAvailable ?? 0;
    };
    cluster.run('8s');
    assert.equal(available(), 0);
    cluster.run('3s');
    assert.equal(available(), kind === 'DaemonSet' ? 2 : 1);
  });
}
