// Tests a Deployment's conditions, Events and scaling steps during a rollout.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '../../../../../engine/index.ts';
import type { appsv1, Cluster, v1 } from '../../../../../engine/index.ts';

function clusterWith(spec: object, pod: object = {}): Cluster {
  const cluster = createCluster({ nodes: 2, seed: 1 });
  deploy(cluster, spec, pod);
  return cluster;
}

function deploy(cluster: Cluster, spec: object, pod: object = {}): void {
  const labels = { app: 'web' };
  cluster.kubectl(['create', '-f', '-'], JSON.stringify({
    apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' },
    spec: {
      selector: { matchLabels: labels }, ...spec,
      template: {
        metadata: { labels },
        spec: {
          containers: [{
            name: 'web', image: 'busybox:1.36', command: ['sleep', '3600'],
          }],
          ...pod,
        },
      },
    },
  }));
}

function statusOf(cluster: Cluster): appsv1.DeploymentStatus {
  return cluster.object<appsv1.Deployment>(
    'deployments.apps', 'default/web',
  )!.status!;
}

/** Formats each condition like 'Progressing=Unknown DeploymentPaused'. */
function conditionsOf({ conditions = [] }: {
  readonly conditions?: readonly (v1.PodCondition
    | appsv1.DeploymentCondition)[];
}): string[] {
  return conditions.map(({ type, status, reason }) =>
    `${type}=${status} ${reason}`);
}

/** Returns the ReplicaSets, oldest revision first. */
function setsOf(cluster: Cluster): readonly appsv1.ReplicaSet[] {
  const revision = ({ metadata }: appsv1.ReplicaSet): number =>
    Number(metadata.annotations?.['deployment.kubernetes.io/revision']);
  return [...cluster.objects<appsv1.ReplicaSet>('replicasets.apps')]
    .sort((a, b) => revision(a) - revision(b));
}

function eventsOf(cluster: Cluster, name: RegExp): string[] {
  return cluster.objects<v1.Event>('events')
    .filter(({ involvedObject }) => name.test(involvedObject.name ?? ''))
    .map(({ message }) => message ?? '');
}

test('Pods that are refused are told by the set and its Deployment', () => {
  const cluster = clusterWith({ replicas: 2 }, { serviceAccountName: 'none' });
  cluster.run('5s');
  const [set] = setsOf(cluster);
  assert.deepEqual(conditionsOf(set!.status!),
    ['ReplicaFailure=True FailedCreate']);
  assert.match(set!.status!.conditions![0]!.message ?? '',
    /^pods "web-.*" is forbidden: .*serviceaccount "none" not found$/);
  assert.equal(set!.status!.observedGeneration, 1);
  assert.ok(conditionsOf(statusOf(cluster))
    .includes('ReplicaFailure=True FailedCreate'));
  cluster.kubectl(['create', 'serviceaccount', 'none']);
  cluster.run('2m');
  assert.equal(statusOf(cluster).readyReplicas, 2);
  assert.deepEqual(setsOf(cluster)[0]!.status!.conditions, undefined);
  assert.deepEqual(conditionsOf(statusOf(cluster)).sort(), [
    'Available=True MinimumReplicasAvailable',
    'Progressing=True NewReplicaSetAvailable',
  ]);
});

test('a pause does not count for the deadline', () => {
  const cluster = clusterWith({ replicas: 1, progressDeadlineSeconds: 60 });
  cluster.run('10s');
  cluster.kubectl(['set', 'image', 'deploy/web', 'web=busybox:missing']);
  cluster.run('5s');
  cluster.kubectl(['rollout', 'pause', 'deploy/web']);
  cluster.run('5m');
  const progress = (): string | undefined => conditionsOf(statusOf(cluster))
    .find((text) => text.startsWith('Progressing'));
  assert.equal(progress(), 'Progressing=Unknown DeploymentPaused');
  cluster.kubectl(['rollout', 'resume', 'deploy/web']);
  cluster.run('50s');
  assert.doesNotMatch(progress() ?? '', /Deadline/);
  cluster.run('20s');
  assert.equal(progress(), 'Progressing=False ProgressDeadlineExceeded');
});

test('who recreates keeps no more old sets than the limit, either', () => {
  const cluster = clusterWith({
    replicas: 1, strategy: { type: 'Recreate' }, revisionHistoryLimit: 0,
  });
  cluster.run('10s');
  cluster.kubectl(['set', 'env', 'deploy/web', 'V=2']);
  cluster.run('1m');
  assert.equal(statusOf(cluster).readyReplicas, 1);
  assert.equal(setsOf(cluster).length, 1);
});

test('of two sets of one size the newer grows first, the older shrinks first',
  () => {
    const cluster = clusterWith({
      replicas: 4,
      strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 2 } },
    });
    cluster.run('10s');
    cluster.kubectl(['set', 'image', 'deploy/web', 'web=busybox:missing']);
    cluster.run('10s');
    const sizes = () => setsOf(cluster).map(({ spec }) => spec.replicas);
    assert.deepEqual(sizes(), [2, 2]);
    cluster.kubectl(['scale', 'deploy/web', '--replicas=7']);
    cluster.run('1s');
    assert.deepEqual(sizes(), [3, 4]);
  });

test('what is not available goes in a step of its own', () => {
  const cluster = clusterWith({
    replicas: 4,
    strategy: { rollingUpdate: { maxSurge: 2, maxUnavailable: 2 } },
  });
  cluster.run('10s');
  const [old] = setsOf(cluster);
  const [pod] = cluster.objects<v1.Pod>('pods');
  // Crash the container twice, because the first restart is immediate and only
  // the second waits ten seconds.
  for (let time = 1; time <= 2; time += 1) {
    cluster.tell(`shim/${pod!.spec.nodeName}`,
      { exit: `${pod!.metadata.name}/web`, code: 1 });
    cluster.run('4s');
  }
  cluster.kubectl(['set', 'env', 'deploy/web', 'V=2']);
  cluster.run('200ms');
  const { name } = old!.metadata;
  assert.deepEqual(eventsOf(cluster, /^web$/).filter((text) =>
    text.startsWith(`Scaled down replica set ${name}`)), [
    `Scaled down replica set ${name} from 4 to 3`,
    `Scaled down replica set ${name} from 3 to 2`,
  ]);
});

test('a ReplicaSet that cannot be made is told by its Deployment', () => {
  const cluster = createCluster({ nodes: 1, seed: 1 });
  cluster.kubectl(
    ['create', 'quota', 'none', '--hard=count/replicasets.apps=0'],
  );
  cluster.run('1s');
  deploy(cluster, { replicas: 1 });
  cluster.run('5s');
  const [progress] = statusOf(cluster).conditions!;
  assert.deepEqual([progress!.type, progress!.status, progress!.reason],
    ['Progressing', 'False', 'ReplicaSetCreateError']);
  const message = /^Failed to create new replica set "web-.*": .*forbidden/;
  assert.match(progress!.message!, message);
  assert.match(eventsOf(cluster, /^web$/).join(), message);
});
