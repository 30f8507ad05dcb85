// Jobs in a whole cluster: which Pods count as failed, and the policies that
// end a Job early. Expected values follow upstream's job_controller.go.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';
import type * as batchv1
  from '../../../../../engine/machinery/api/batchv1.ts';
import { apply, kubectl } from '../../../../harness/sync-kubectl.ts';

function jobOf(spec: object, command: string): string {
  const container = {
    name: 'c', image: 'busybox:1.36', command: ['sh', '-c', command],
  };
  return JSON.stringify({
    apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'j' },
    spec: {
      ...spec,
      template: { spec: {
        restartPolicy: 'Never', terminationGracePeriodSeconds: 1,
        containers: [container],
      } },
    },
  });
}

function jobIn(cluster: Cluster): batchv1.Job {
  return cluster.object<batchv1.Job>('jobs.batch', 'default/j')!;
}

function countsIn(cluster: Cluster): readonly (number | undefined)[] {
  const { active, succeeded, failed } = jobIn(cluster).status;
  return [active, succeeded, failed];
}

/** Returns the type and reason of the Job's Complete or Failed condition. */
function endOf(cluster: Cluster): string {
  return (jobIn(cluster).status.conditions ?? [])
    .filter(({ type }) => type === 'Complete' || type === 'Failed')
    .map(({ type, reason }) => `${type} ${reason}`).join();
}

function podsIn(cluster: Cluster): readonly v1.Pod[] {
  return cluster.objects<v1.Pod>('pods');
}

test('Pods that a Job ends itself have not failed', () => {
  const cluster = createCluster({ nodes: 2 });
  apply(cluster, jobOf({ parallelism: 10, completions: 10 }, 'sleep 60'));
  cluster.run('10s');
  kubectl(cluster, 'patch job j -p {"spec":{"parallelism":2}}');
  cluster.run('5s');
  assert.deepEqual(countsIn(cluster), [2, undefined, undefined]);
  assert.equal(podsIn(cluster).length, 2);
  kubectl(cluster, 'patch job j -p {"spec":{"suspend":true}}');
  cluster.run('5s');
  assert.deepEqual(countsIn(cluster), [undefined, undefined, undefined]);
  assert.deepEqual(podsIn(cluster), []);
  kubectl(cluster,
    'patch job j -p {"spec":{"suspend":false,"parallelism":10}}');
  cluster.run('90s');
  assert.deepEqual(countsIn(cluster), [undefined, 10, undefined]);
  assert.equal(endOf(cluster), 'Complete CompletionsReached');
});

test('a Pod that somebody else deletes has failed', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({ backoffLimit: 1 }, 'sleep 60'));
  cluster.run('5s');
  kubectl(cluster, `delete pod ${podsIn(cluster)[0]!.metadata.name}`);
  cluster.run('15s');
  assert.deepEqual(countsIn(cluster), [1, undefined, 1]);
});

test('Pods that still run when a Job fails count as failed', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({ parallelism: 3, activeDeadlineSeconds: 10 },
    'sleep 60'));
  cluster.run('20s');
  assert.deepEqual(countsIn(cluster), [undefined, undefined, 3]);
  assert.equal(endOf(cluster), 'Failed DeadlineExceeded');
});

test('podFailurePolicy ends a Job at once, or lets a failure not count', () => {
  const rule = (action: string, code: number): object =>
    ({ action, onExitCodes: { operator: 'In', values: [code] } });
  const podFailurePolicy = { rules: [rule('Ignore', 7), rule('FailJob', 42)] };
  const failing = createCluster();
  apply(failing, jobOf({ podFailurePolicy }, 'exit 42'));
  failing.run('20s');
  assert.deepEqual(countsIn(failing), [undefined, undefined, 1]);
  assert.equal(endOf(failing), 'Failed PodFailurePolicy');
  const [pod] = podsIn(failing);
  assert.ok(kubectl(failing, 'get events').includes(`Container c for pod `
    + `default/${pod!.metadata.name} failed with exit code 42 matching FailJob `
    + 'rule at index 1'));
  const ignoring = createCluster();
  apply(ignoring, jobOf({ podFailurePolicy, backoffLimit: 0 }, 'exit 7'));
  ignoring.run('50s');
  assert.equal(podsIn(ignoring).length, 3);
  assert.deepEqual(countsIn(ignoring), [undefined, undefined, undefined]);
});

test('podFailurePolicy can spare Pods that were evicted', () => {
  const cluster = createCluster({ nodes: 2 });
  const pattern = { type: 'DisruptionTarget' };
  apply(cluster, jobOf({
    backoffLimit: 0,
    podFailurePolicy: {
      rules: [{ action: 'Ignore', onPodConditions: [pattern] }],
    },
  }, 'sleep 20'));
  cluster.run('5s');
  const node = podsIn(cluster)[0]!.spec.nodeName;
  kubectl(cluster, `drain ${node} --force --ignore-daemonsets`);
  cluster.run('1m');
  assert.equal(endOf(cluster), 'Complete CompletionsReached');
});

test('backoffLimitPerIndex gives up an index, and not the others', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({
    completions: 4, parallelism: 4, completionMode: 'Indexed',
    backoffLimitPerIndex: 1,
  }, '[ $JOB_COMPLETION_INDEX != 1 ]'));
  cluster.run('40s');
  const { completedIndexes, failedIndexes, failed } = jobIn(cluster).status;
  assert.deepEqual([completedIndexes, failedIndexes, failed],
    ['0,2,3', '1', 2]);
  assert.equal(endOf(cluster), 'Failed FailedIndexes');
  assert.equal(podsIn(cluster).length, 5);
});

test('maxFailedIndexes ends a Job before all indexes were tried', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({
    completions: 9, parallelism: 1, completionMode: 'Indexed',
    backoffLimitPerIndex: 0, maxFailedIndexes: 1,
  }, 'exit 1'));
  cluster.run('1m');
  assert.equal(jobIn(cluster).status.failedIndexes, '0,1');
  assert.equal(endOf(cluster), 'Failed MaxFailedIndexesExceeded');
});

test('successPolicy ends a Job when enough has succeeded', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({
    completions: 5, parallelism: 5, completionMode: 'Indexed',
    successPolicy: { rules: [
      { succeededIndexes: '4' }, { succeededIndexes: '0-3', succeededCount: 2 },
    ] },
  }, '[ $JOB_COMPLETION_INDEX -lt 2 ] || sleep 600'));
  cluster.run('30s');
  assert.deepEqual(countsIn(cluster), [undefined, 2, undefined]);
  assert.equal(endOf(cluster), 'Complete SuccessPolicy');
  assert.equal(podsIn(cluster).length, 2);
});

test('an indexed Job grows and shrinks with all its Pods', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({
    completions: 4, parallelism: 4, completionMode: 'Indexed',
  }, 'sleep 600'));
  cluster.run('5s');
  assert.match(kubectl(cluster, 'patch job j -p {"spec":{"completions":2}}'),
    /can only be modified in tandem with spec.parallelism/);
  kubectl(cluster,
    'patch job j -p {"spec":{"completions":2,"parallelism":2}}');
  cluster.run('5s');
  const names = podsIn(cluster).map(({ spec }) => spec.hostname).sort();
  assert.deepEqual(names, ['j-0', 'j-1']);
});

test('a suspended Job may get Pods of another size, and no others', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({}, 'sleep 60'));
  cluster.run('5s');
  const patch = (more: object): string => kubectl(cluster, [
    'patch', 'job', 'j', '-p', JSON.stringify({ spec: { template: { spec: {
      containers: [{ name: 'c', ...more }],
    } } } }),
  ]);
  const size = { resources: { requests: { cpu: '100m' } } };
  assert.match(patch(size), /spec\.template: Invalid value: .* is immutable/);
  kubectl(cluster, 'patch job j -p {"spec":{"suspend":true}}');
  cluster.run('5s');
  assert.match(patch(size), /job\.batch\/j patched/);
  assert.match(patch({ image: 'busybox:1.35' }),
    /spec\.template\.spec: Invalid value: .* is immutable/);
  kubectl(cluster, 'patch job j -p {"spec":{"suspend":false}}');
  cluster.run('5s');
  const [{ spec } = assert.fail()] = podsIn(cluster);
  assert.deepEqual(spec.containers[0]!.resources, size.resources);
});

test('a Job that somebody else looks after is left alone', () => {
  const cluster = createCluster();
  apply(cluster, jobOf({ managedBy: 'example.com/queue' }, 'exit 0'));
  cluster.run('10s');
  assert.deepEqual([podsIn(cluster), jobIn(cluster).status], [[], {}]);
});

test('the server says what is wrong with a policy', () => {
  const cluster = createCluster();
  const wrong = (spec: object): string =>
    kubectl(cluster, 'apply -f -', jobOf(spec, 'exit 0'));
  for (const [spec, text] of [
    [{ backoffLimitPerIndex: 1 }, 'spec.backoffLimitPerIndex: Invalid value: 1:'
      + ' requires indexed completion mode'],
    [{ podFailurePolicy: { rules: [{ action: 'FailJob' }] } },
      'spec.podFailurePolicy.rules[0]: Invalid value: specifying one of '
      + 'OnExitCodes and OnPodConditions is required'],
    [{ podFailurePolicy: { rules: [{ action: 'FailIndex', onExitCodes: {
      operator: 'In', values: [3, 0] } }] } },
    'spec.podFailurePolicy.rules[0].onExitCodes.values: Invalid value: [3,0]: '
      + 'must be ordered'],
    [{ completionMode: 'Indexed', completions: 2, successPolicy: { rules: [
      { succeededIndexes: '0,2' }] } }, 'error parsing succeededIndexes: '
      + 'too large index: "2"'],
  ] as const) assert.ok(wrong(spec).includes(text), wrong(spec));
});

/** Counts all Pods that were ever created. */
function everMadeIn(cluster: Cluster): number {
  return [...cluster.entries()].filter((entry) => entry.kind === 'stored'
    && entry.resource === 'pods' && entry.before === undefined).length;
}

test('no Pod is recreated while the cached Job status is stale', () => {
  const cluster = createCluster({ nodes: 2 });
  const spec = { completionMode: 'Indexed', parallelism: 3, completions: 3 };
  apply(cluster, jobOf(spec, 'sleep 4'));
  const isDone = ({ status }: v1.Pod): boolean => status.phase === 'Succeeded';
  cluster.runUntil(() => podsIn(cluster).some(isDone));
  // After the watches expire, the controller relists Pods at once but Jobs only
  // 5 s later.
  cluster.interfere({
    method: 'jobs.list', of: 'job-controller', what: 'delay',
    ms: [5_000, 5_000], once: true,
  });
  cluster.expireWatches();
  cluster.run('1m');
  assert.equal(endOf(cluster), 'Complete CompletionsReached');
  assert.equal(everMadeIn(cluster), 3);
});

test('a Pod counts though nobody heard that it was let go', () => {
  for (const completionMode of ['NonIndexed', 'Indexed']) {
    const cluster = createCluster({ nodes: 2 });
    apply(cluster, jobOf({ completionMode, completions: 2 }, 'sleep 4'));
    cluster.interfere({
      method: 'pods.patch', of: 'job-controller', what: 'lose-reply',
      once: true,
    });
    kubectl(cluster, 'delete pod --all --wait=false');
    cluster.run('2m');
    assert.deepEqual(countsIn(cluster), [undefined, 2, 1], completionMode);
    assert.equal(everMadeIn(cluster), 3, completionMode);
  }
});
