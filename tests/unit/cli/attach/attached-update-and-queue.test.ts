// Tests `clusterwright attach` with the solutions of the safe-update and
// workqueue exercises.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import type { appsv1, v1 } from '#cluster';
import { loadExercise } from '../../../../cli/course/exercises.ts';
import { ChildSandboxes }
  from '../../../../cli/sandbox/child-sandbox.ts';
import { submissionOf } from '../../../../grader/judge/judge-file.ts';
import { attached } from '../../../harness/attached.ts';
import type { Attached } from '../../../harness/attached.ts';

const sandboxes = new ChildSandboxes({ turnMs: 60_000, loadMs: 60_000 });
after(() => sandboxes.close());

/** Attaches an exercise's solution to a cluster with the namespace ferry. */
async function withSolution(
  slug: string, story: (run: Attached) => Promise<void>,
): Promise<void> {
  const { exercise, ground, solution } = await loadExercise(slug);
  const sandbox = await sandboxes.open();
  await sandbox.load(submissionOf(exercise, ground, solution).program);
  const { slot } = exercise.spec;
  const run = await attached({ slot, realm: () => sandbox.realm() });
  try {
    run.cluster.kubectl(['create', 'namespace', 'ferry']);
    await run.time.pass(5);
    await story(run);
  } finally {
    run.close();
    sandbox.close();
  }
}

test('an attached turnstile counts three who come at once', async () => {
  await withSolution('safe-update', async ({ cluster, time }) => {
    const make = (name: string, data: string): unknown => cluster.kubectl(
      ['create', 'configmap', name, '-n', 'ferry', `--from-literal=${data}`]);
    const count = (): string | undefined => cluster
      .object<v1.ConfigMap>('configmaps', 'ferry/passengers')?.data?.['count'];
    make('passengers', 'count=41');
    await time.pass(5);
    make('family', 'arriving=3');
    await time.pass(10, () => count() === '44');
    assert.equal(count(), '44');
  });
});

test('the ReplicaSet controller works on an attached queue', async () => {
  await withSolution('workqueue', async ({ cluster, time }) => {
    cluster.kubectl(['create', 'deployment', 'web', '--image=nginx:1.27',
      '--replicas=3']);
    const available = (): number | undefined => cluster
      .object<appsv1.Deployment>('deployments.apps', 'default/web')
      ?.status?.availableReplicas;
    await time.pass(30, () => available() === 3);
    assert.equal(available(), 3);
  });
});
