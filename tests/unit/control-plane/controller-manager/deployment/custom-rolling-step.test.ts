// Tests Deployments with a custom rolling update step, and ReplicaSets that a
// user scales manually.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '../../../../../engine/index.ts';
import type { appsv1, Cluster, Component }
  from '../../../../../engine/index.ts';
import { deploymentControllerWith } from '../../../../../engine/seams.ts';

function clusterWith(controller?: Component): Cluster {
  const slots: Readonly<Record<string, Component>> = controller === undefined
    ? {} : { 'deployment-controller': controller };
  const cluster = createCluster({ nodes: 2, seed: 1, slots });
  cluster.kubectl(['create', 'deployment', 'web', '--image=nginx:1.27',
    '--replicas=3']);
  cluster.run(20_000);
  return cluster;
}

function sizesOf(cluster: Cluster): number[] {
  return cluster.objects<appsv1.ReplicaSet>('replicasets.apps')
    .map(({ spec }) => spec.replicas ?? 1);
}

/** Lists each change of a ReplicaSet's size in order, as 'image=replicas'. */
function writtenIn(cluster: Cluster): string[] {
  const written: string[] = [];
  for (const entry of cluster.entries()) {
    if (entry.kind !== 'stored' || entry.resource !== 'replicasets.apps') {
      continue;
    }
    const [before, after] = [entry.before, entry.after]
      .map((set) => (set as appsv1.ReplicaSet | undefined)?.spec);
    if (after === undefined || before?.replicas === after.replicas) continue;
    const [{ image } = {}] = after.template?.spec.containers ?? [];
    written.push(`${image}=${after.replicas}`);
  }
  return written;
}

test('a set that somebody has scaled by hand gets its size back', () => {
  const cluster = clusterWith();
  const [{ metadata: { name } } = assert.fail()] =
    cluster.objects<appsv1.ReplicaSet>('replicasets.apps');
  cluster.kubectl(['scale', 'rs', name, '--replicas=9']);
  cluster.run(5_000);
  assert.deepEqual(sizesOf(cluster), [3]);
});

test('a given step decides sizes, and shrinks before it grows', () => {
  const controller = deploymentControllerWith({
    step: ({ spec: { replicas = 1 } }, newSet, oldSets) => ({
      newSet: Math.min(replicas, newSet.available + 1),
      oldSets: oldSets.map(() => replicas - 1 - newSet.available),
    }),
  });
  const cluster = clusterWith(controller);
  cluster.kubectl(['set', 'image', 'deployment/web', 'nginx=nginx:1.28']);
  cluster.run(60_000);
  assert.deepEqual(writtenIn(cluster), [
    'nginx:1.27=0', 'nginx:1.27=1', 'nginx:1.27=2', 'nginx:1.27=3',
    'nginx:1.28=0', 'nginx:1.27=2', 'nginx:1.28=1',
    'nginx:1.27=1', 'nginx:1.28=2', 'nginx:1.27=0', 'nginx:1.28=3',
  ]);
});

test('a given step counts no Pod twice that is on its way out', () => {
  const seen: number[] = [];
  const controller = deploymentControllerWith({
    step: ({ spec: { replicas = 1 } }, _, oldSets) => {
      for (const { replicas: size, available } of oldSets) {
        seen.push(size - available);
      }
      return { newSet: replicas, oldSets: oldSets.map(() => 0) };
    },
  });
  const cluster = clusterWith(controller);
  cluster.kubectl(['set', 'image', 'deployment/web', 'nginx=nginx:1.28']);
  cluster.run(20_000);
  assert.ok(seen.length > 2);
  assert.deepEqual(new Set(seen), new Set([0]));
});
