// Each kind declares traits, such as whether the scheduler spreads its Pods.
// Tests that convergence checks, the scheduler, figures and kubectl all honor
// those traits.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  barsOf, createCluster, groupResource, RESOURCES, StoredState, WORKLOADS,
} from '@clusterwright/engine';
import type { Cluster, ClusterOptions, v1 } from '@clusterwright/engine';
import { censusOf } from '../../grader/scenario/index.ts';
import { kindOf } from '../harness/kinds.ts';

type Workload = (typeof WORKLOADS)[number];
type Fields = Readonly<Record<string, unknown>>;

const SET = { selector: { matchLabels: { app: 'web' } } };
/** The spec fields that each workload kind needs besides a Pod template and
 *  `replicas`. */
const NEEDS: Readonly<Record<string, Fields>> = {
  CronJob: { schedule: '* * * * *' },
  DaemonSet: SET,
  Deployment: SET,
  Job: { completions: 3, parallelism: 3 },
  ReplicaSet: SET,
  ReplicationController: { selector: { app: 'web' } },
  StatefulSet: SET,
};
const ENDS = ['Job', 'CronJob'];

/** Builds a manifest for a workload kind. `replicas` is set only if the kind
 *  has that field. */
function manifestOf(kind: Workload, replicas: number): string {
  const ends = ENDS.includes(kind.kind);
  const pod = {
    ...ends && { restartPolicy: 'Never' },
    containers: [{
      name: 'c', image: 'busybox:1.36', command: ['sleep', ends ? '5' : '9999'],
    }],
  };
  const [, ...path] = kind.podSpec!;
  const spec = path.reduceRight<object>((inner, field, at) => ({
    [field]: inner,
    ...at === path.length - 1 && { metadata: { labels: { app: 'web' } } },
  }), pod);
  const { group, version } = kind;
  return JSON.stringify({
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind: kind.kind, metadata: { name: 'web' },
    spec: {
      ...spec, ...NEEDS[kind.kind],
      ...kind.workload.isScaled && { replicas },
    },
  });
}

function kubectl(cluster: Cluster, line: string, stdin?: string): string {
  const run = cluster.kubectl(line.split(' '), stdin);
  assert.ok(cluster.runUntil(() => run.result !== undefined));
  assert.equal(run.result!.code, 0, `${line}: ${run.printed}`);
  return run.result!.stdout;
}

function withWorkload(
  kind: Workload,
  replicas: number,
  options: ClusterOptions = { nodes: 3 },
): Cluster {
  const cluster = createCluster(options);
  kubectl(cluster, 'apply -f -', manifestOf(kind, replicas));
  return cluster;
}

for (const kind of WORKLOADS) {
  const { singular, shortNames, workload } = kind;
  test(`a ${singular} has what it asks for once its cluster converged`, () => {
    const cluster = withWorkload(kind, 3);
    assert.ok(cluster.runUntil('converged', 120_000));
    const pods = cluster.objects<v1.Pod>('pods');
    assert.equal(pods.length, singular === 'cronjob' ? 0 : 3);
    const isDone = ({ status }: v1.Pod): boolean => ENDS.includes(kind.kind)
      ? status.phase === 'Succeeded'
      : status.conditions!.some(({ type, status: is }) =>
        type === 'Ready' && is === 'True');
    assert.ok(pods.every(isDone));
  });

  test(`a ${singular} is drawn, counted and described`, () => {
    const cluster = withWorkload(kind, 2);
    cluster.run('90s');
    const entries = [...cluster.entries()];
    const { bars } = barsOf(entries, { from: 0, to: cluster.now });
    const bar = bars.find(({ object }) => object === `${singular}/web`);
    assert.match(bar?.spans.at(-1)?.label ?? 'no bar', /^\d/);
    const state = new StoredState();
    for (const entry of entries) if (entry.kind === 'stored') state.note(entry);
    assert.ok(censusOf(state).workloads.some(({ object, label }) =>
      [singular, ...shortNames].includes(object.replace('/web', ''))
      && /^\d/.test(label)));
    const described = kubectl(cluster, `describe ${singular} web`);
    assert.match(described, /Pod Template:\n(.*\n)+.*busybox:1\.36/);
    assert.match(kubectl(cluster, 'get all'), new RegExp(`^${singular}\\S*/web`,
      'm'));
  });

  if (workload.isSpread) {
    test(`the Pods of a ${singular} are spread over unlike nodes`, () => {
      const nodes = [
        { name: 'large', cpu: '32', memory: '128Gi' }, { name: 'small' },
      ];
      for (const seed of [1, 2, 3, 4]) {
        const cluster = withWorkload(kind, 6, { nodes, seed });
        assert.ok(cluster.runUntil('converged', 120_000));
        const large = cluster.objects<v1.Pod>('pods')
          .filter(({ spec }) => spec.nodeName === 'large');
        assert.equal(large.length, 3, `seed ${seed}`);
      }
    });
  }

  if (workload.hasRollouts) {
    test(`a ${singular} rolls out, and converges once it has`, () => {
      const cluster = withWorkload(kind, 3);
      assert.ok(cluster.runUntil('converged', 120_000));
      kubectl(cluster, `set image ${singular}/web c=busybox:1.37`);
      assert.ok(cluster.runUntil('converged', 300_000));
      assert.deepEqual(cluster.objects<v1.Pod>('pods')
        .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
        .map(({ spec }) => spec.containers[0]!.image),
      Array.from({ length: 3 }, () => 'busybox:1.37'));
      assert.match(kubectl(cluster, `rollout status ${singular}/web`), /roll/);
    });
  }
}

// Upstream lists these kinds in
// pkg/scheduler/framework/plugins/helper/spread.go.
test('the scheduler spreads the kinds that upstream\'s does', () => {
  assert.deepEqual(WORKLOADS.filter(({ workload }) => workload.isSpread)
    .map(({ kind }) => kind),
  ['ReplicationController', 'ReplicaSet', 'StatefulSet']);
});

test('a kind is scaled if the server has its scale', () => {
  for (const resource of RESOURCES) {
    assert.equal(kindOf(resource).subresources.includes('scale'),
      resource.workload?.isScaled === true, groupResource(resource));
  }
});

test('each kind has a sentence', () => {
  const cluster = createCluster();
  for (const { resource } of RESOURCES) {
    const text = kubectl(cluster, `explain ${resource}`);
    assert.doesNotMatch(text, /<empty>/, resource);
  }
});
