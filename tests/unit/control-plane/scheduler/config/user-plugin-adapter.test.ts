// Tests user-written scheduler plugins at each extension point.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster, schedulerWithPlugins }
  from '../../../../../engine/index.ts';
import type { Cluster, SchedulerPlugin, v1 }
  from '../../../../../engine/index.ts';

const HEAD = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
`;

/** Creates a cluster whose default profile enables the plugin, by default at
 *  all its extension points. */
function clusterWith(
  plugin: SchedulerPlugin,
  plugins = `multiPoint: {enabled: [{name: ${plugin.name}}]}`,
): Cluster {
  return createCluster({
    nodes: 3, seed: 1,
    slots: { 'kube-scheduler': schedulerWithPlugins(plugin) },
    flags: {
      'kube-scheduler': {
        config: `${HEAD}profiles: [{plugins: {${plugins}}}]`,
      },
    },
  });
}

function run(cluster: Cluster, ...names: readonly string[]): void {
  for (const name of names) {
    cluster.kubectl(['run', name, '--image=nginx:1.27']);
  }
  cluster.run('10s');
}

function nodeOf(cluster: Cluster, name: string): string | undefined {
  return cluster.object<v1.Pod>('pods', `default/${name}`)!.spec.nodeName;
}

function whyPending(cluster: Cluster, name: string): string | undefined {
  return cluster.object<v1.Pod>('pods', `default/${name}`)!
    .status.conditions?.find(({ type }) => type === 'PodScheduled')?.message;
}

test('asks a plugin at each point that it has, in the order of a Pod\'s way',
  () => {
    const asked: string[] = [];
    const note = (point: string) => (): undefined => {
      if (asked.at(-1) !== point) asked.push(point);
    };
    const cluster = clusterWith({
      name: 'Diary',
      preEnqueue: note('preEnqueue'), preFilter: note('preFilter'),
      filter: note('filter'), reserve: note('reserve'), permit: note('permit'),
      score() {
        note('score')();
        return 1;
      },
      normalize(scores) {
        note('normalize')();
        return scores;
      },
      * preBind(pod, nodeName, { clock }) {
        note('preBind')();
        yield* clock.sleep(1_000);
      },
      postBind: note('postBind'),
    });
    run(cluster, 'web');
    assert.deepEqual(asked, [
      'preEnqueue', 'preFilter', 'filter', 'score', 'normalize', 'reserve',
      'permit', 'preBind', 'postBind',
    ]);
    assert.notEqual(nodeOf(cluster, 'web'), undefined);
  });

test('tells of a Pod that is refused in the plugin\'s words', () => {
  const refusals: Readonly<Record<string, SchedulerPlugin>> = {
    '0/3 nodes are available: 3 too far.': {
      name: 'Far', filter: () => 'too far',
    },
    '0/3 nodes are available: the quay is closed. not found': {
      name: 'Closed', preFilter: () => 'the quay is closed',
    },
    '0/1 nodes are available: 1 no berth.': {
      name: 'Berths', reserve: () => 'no berth',
    },
    '0/1 nodes are available: 1 no ticket.': {
      name: 'Tickets', permit: () => ({ reason: 'no ticket' }),
    },
    'running Permit plugin "Broken": out of ink': {
      name: 'Broken',
      permit() {
        throw new Error('out of ink');
      },
    },
    'plugin "Eager" returns an invalid score 400': {
      name: 'Eager', score: () => 400,
    },
  };
  for (const [expected, plugin] of Object.entries(refusals)) {
    const cluster = clusterWith(plugin);
    run(cluster, 'web');
    const found = whyPending(cluster, 'web');
    assert.ok(found?.startsWith(expected), `${expected}\n${found}`);
    assert.equal(nodeOf(cluster, 'web'), undefined);
  }
});

test('keeps a Pod out of the queue for as long as the plugin says', () => {
  let isOpen = false;
  const cluster = clusterWith({
    name: 'Gate', preEnqueue: () => (isOpen ? undefined : 'the gate is shut'),
  });
  run(cluster, 'web');
  assert.equal(nodeOf(cluster, 'web'), undefined);
  isOpen = true;
  cluster.kubectl(['label', 'pod', 'web', 'ticket=yes']);
  cluster.run('10s');
  assert.notEqual(nodeOf(cluster, 'web'), undefined);
});

test('lets the plugin choose by its scores, with the weight that it is given',
  () => {
    const cluster = clusterWith({
      name: 'Favourite',
      score: (_, { node }) => (node.metadata.name === 'node-2' ? 7 : 0),
      normalize: (scores) => new Map([...scores].map(([name, score]) =>
        [name, score > 0 ? 100 : 0])),
    }, 'score: {enabled: [{name: Favourite, weight: 50}]}');
    run(cluster, 'a', 'b', 'c');
    assert.deepEqual(['a', 'b', 'c'].map((name) => nodeOf(cluster, name)),
      ['node-2', 'node-2', 'node-2']);
  });

test('tries Pods in the plugin\'s order', () => {
  const tried: string[] = [];
  const cluster = clusterWith({
    name: 'LastFirst',
    queueSort: (a, b) => a.pod.metadata.name > b.pod.metadata.name,
    reserve: (pod) => void tried.push(pod.metadata.name),
  }, 'queueSort: {disabled: [{name: PrioritySort}], '
    + 'enabled: [{name: LastFirst}]}, reserve: {enabled: [{name: LastFirst}]}');
  cluster.crash('kube-scheduler');
  run(cluster, 'c', 'a', 'b');
  cluster.start('kube-scheduler');
  cluster.run('10s');
  assert.deepEqual(tried, ['c', 'b', 'a']);
});

test('leaves the binding to the plugin, and frees what was set aside', () => {
  const freed: string[] = [];
  const cluster = clusterWith({
    name: 'Notary',
    unreserve: ({ metadata: { name } }) => void freed.push(name),
    * bind({ metadata: { name } }, nodeName, { client }) {
      if (name === 'bad') throw new Error('no stamp');
      yield* client.pods.bind(`default/${name}`, nodeName);
    },
  }, 'bind: {disabled: [{name: DefaultBinder}], enabled: [{name: Notary}]}, '
    + 'reserve: {enabled: [{name: Notary}]}');
  run(cluster, 'good', 'bad');
  assert.notEqual(nodeOf(cluster, 'good'), undefined);
  assert.equal(whyPending(cluster, 'bad'),
    'binding rejected: running Bind plugin "Notary": no stamp');
  assert.deepEqual([...new Set(freed)], ['bad']);
});

test('lets the plugin make room where no node would do', () => {
  const full = clusterWith({
    name: 'Harbour',
    filter: ({ metadata: { name } }, { node, pods }) =>
      (node.metadata.name === 'node-1'
        && pods.every((pod) => pod.metadata.namespace !== 'default'
          || pod.metadata.name === name) ? undefined : 'taken'),
    postFilter(pod, reasons, { client, spawn }) {
      assert.deepEqual([...reasons.values()], ['taken', 'taken', 'taken']);
      if (pod.metadata.name !== 'new') return 'wait for your turn';
      spawn('clearing', function* () {
        yield* client.pods.delete('default/old', { gracePeriodSeconds: 0 });
      });
      return { nominatedNodeName: 'node-1' };
    },
  }, 'filter: {enabled: [{name: Harbour}]}, postFilter: '
    + '{disabled: [{name: "*"}], enabled: [{name: Harbour}]}');
  run(full, 'old');
  run(full, 'late');
  assert.equal(whyPending(full, 'late'),
    '0/3 nodes are available: 3 taken. wait for your turn');
  full.kubectl(['delete', 'pod', 'late', '--now']);
  run(full, 'new');
  full.run('20s');
  assert.equal(nodeOf(full, 'new'), 'node-1');
});

test('refuses a plugin that can have no say', () => {
  assert.throws(() => schedulerWithPlugins({ name: 'Idle' }), {
    message: /^expected the plugin "Idle" to have one of the methods preFilter/,
  });
  assert.throws(
    () => schedulerWithPlugins({ name: 'NodeName', filter: () => 'no' }),
    { message: 'a plugin named NodeName already exists' },
  );
});
