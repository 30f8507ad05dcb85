// Tests when and with which arguments the scheduler calls custom filter, score
// and preemption functions.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '../../../../engine/index.ts';
import type { Cluster, v1 } from '../../../../engine/index.ts';
import { schedulerWithDecisions } from '../../../../engine/seams.ts';
import type { SchedulerDecisions } from '../../../../engine/seams.ts';

const NODES = 3;

/** Schedules a Pod `web` in a three-node cluster, using the given decision
 *  functions. */
function placed(decisions: SchedulerDecisions): Cluster {
  const scheduler = schedulerWithDecisions(() => decisions);
  const cluster = createCluster({
    nodes: NODES, seed: 1, slots: { 'kube-scheduler': scheduler },
  });
  cluster.kubectl(['run', 'web', '--image=nginx:1.27']);
  cluster.run('3s');
  return cluster;
}

function webIn(cluster: Cluster): v1.Pod {
  return cluster.object<v1.Pod>('pods', 'default/web')!;
}

test('asks a filter alone up to the first node by name that will do', () => {
  const asked: string[] = [];
  const cluster = placed({
    filter(_, { node: { metadata: { name } } }) {
      asked.push(name);
      return name === 'node-1' ? 'too wet' : undefined;
    },
  });
  assert.equal(webIn(cluster).spec.nodeName, 'node-2');
  assert.deepEqual(asked, ['node-1', 'node-2']);
});

test('counts the reasons where no node will do', () => {
  const cluster = placed({
    filter: (_, { node: { metadata: { name } } }) =>
      (name === 'node-1' ? 'too wet' : 'too dry'),
  });
  const [condition] = webIn(cluster).status.conditions!;
  assert.match(condition!.message!,
    /^0\/3 nodes are available: 1 too wet, 2 too dry\. /);
});

test('asks about all nodes where somebody says how good they are', () => {
  const asked: string[] = [];
  const cluster = placed({
    filter(_, { node }) {
      asked.push(node.metadata.name);
      return undefined;
    },
    score: (_, feasible) => new Map(feasible.map(({ node }, i) =>
      [node.metadata.name, i])),
  });
  assert.equal(asked.length, NODES);
  assert.equal(webIn(cluster).spec.nodeName, asked.at(-1));
});

/** Fills the only node with a Pod `old`, then creates higher-priority Pods. */
function crowded(
  choose: NonNullable<SchedulerDecisions['choose']>,
  ...others: readonly { readonly name: string; readonly policy?: string }[]
): Cluster {
  const scheduler = schedulerWithDecisions(() => ({
    filter: (_, { pods }) => (pods.length === 0 ? undefined : 'full'), choose,
  }));
  const cluster = createCluster({
    nodes: 1, seed: 1, slots: { 'kube-scheduler': scheduler },
  });
  cluster.kubectl(['run', 'old', '--image=nginx:1.27']);
  cluster.run('5s');
  for (const { name, policy = 'PreemptLowerPriority' } of others) {
    cluster.kubectl(['create', 'priorityclass', name, '--value=10',
      `--preemption-policy=${policy}`]);
  }
  cluster.run('1s');
  for (const { name } of others) {
    cluster.kubectl(['run', name, '--image=nginx:1.27',
      `--overrides={"spec":{"priorityClassName":"${name}"}}`]);
  }
  cluster.run('1s');
  return cluster;
}

test('asks who has to leave also for a Pod that sends nobody away', () => {
  const asked: string[] = [];
  const cluster = crowded(({ metadata: { name } }) => {
    asked.push(name);
    return undefined;
  }, { name: 'modest', policy: 'Never' });
  assert.ok(asked.includes('modest'));
  const { status } = cluster.object<v1.Pod>('pods', 'default/modest')!;
  assert.match(status.conditions![0]!.message!,
    /preemption: not eligible due to preemptionPolicy=Never\.$/);
});

test('shows a Pod for which others leave as if it were there', () => {
  const there = new Map<string, readonly string[]>();
  crowded(({ metadata }, [on]) => {
    const { node, pods } = on!;
    // Record only the first call, because by the time of later calls, Pods may
    // have been preempted.
    if (!there.has(metadata.name)) {
      there.set(metadata.name, pods.map((pod) => pod.metadata.name));
    }
    const victims = pods.filter((pod) => pod.metadata.name === 'old');
    return metadata.name === 'first'
      ? { nodeName: node.metadata.name, victims } : undefined;
  }, { name: 'first' }, { name: 'second' });
  assert.deepEqual(there.get('first'), ['old']);
  assert.deepEqual(there.get('second'), ['old', 'first']);
});
