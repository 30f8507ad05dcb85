// Property test of the scheduler while nodes and Pods come and go and bindings
// fail: no node is overcommitted, no rule is broken, and no Pod that fits stays
// pending.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { createCluster } from '../../engine/index.ts';
import type { CallFault, Cluster } from '../../engine/index.ts';
import { brokenBindings, needlessWaits } from '../harness/placement-checker.ts';
import '../harness/fast-check-seed.ts';

const ZONE = 'zone';
const HOST = 'kubernetes.io/hostname';
const NOT_READY = 'node.kubernetes.io/not-ready';
/** Time to let the scheduler settle: more than its longest backoff and the
 *  client's request timeout. */
const REST = '100s';
const PRIORITIES = [0, 100, 1_000];

const zone = fc.constantFrom('a', 'b');
const app = fc.constantFrom('web', 'db', 'log');
const isRare = fc.constantFrom(false, false, false, true);

const node = fc.record({
  cpu: fc.constantFrom('2', '4', '8'), pods: fc.constantFrom('2', '5', '110'),
  zone, isTainted: isRare,
}).map(({ cpu, pods, zone: where, isTainted }) => ({
  kind: 'Node', labels: { [ZONE]: where },
  spec: isTainted
    ? { taints: [{ key: 'dedicated', effect: 'NoSchedule' }] } : {},
  status: {
    allocatable: { cpu, pods, memory: '8Gi' },
    capacity: { cpu, pods, memory: '8Gi' },
  },
}));

const term = fc.record({
  topologyKey: fc.constantFrom(ZONE, HOST),
  labelSelector: fc.record({ matchLabels: fc.record({ app }) }),
}).map((each) => ({
  requiredDuringSchedulingIgnoredDuringExecution: [each],
}));

const pod = fc.record({
  cpu: fc.constantFrom('0', '1', '2', '3'), app,
  priority: fc.constantFrom(...PRIORITIES),
  port: fc.constantFrom(undefined, undefined, undefined, 80, 81),
  selector: fc.option(zone, { freq: 4, nil: undefined }),
  tolerates: isRare,
  affinity: fc.oneof({ weight: 3, arbitrary: fc.constant({}) },
    fc.record({ podAntiAffinity: term }), fc.record({ podAffinity: term })),
}).map(({
  cpu, app: label, priority, port, selector, tolerates, affinity,
}) => ({
  kind: 'Pod', labels: { app: label },
  spec: {
    priorityClassName: `of-${priority}`, terminationGracePeriodSeconds: 0,
    affinity, ...(selector && { nodeSelector: { [ZONE]: selector } }),
    tolerations: tolerates ? [{ key: 'dedicated', operator: 'Exists' }] : [],
    containers: [{
      name: 'main', image: 'busybox:1.36', resources: { requests: { cpu } },
      ...(port && { ports: [{ containerPort: port, hostPort: port }] }),
    }],
  },
}));

const fault = fc.record({
  what: fc.constantFrom('refuse', 'delay', 'lose-reply', 'lose-request'),
  ms: fc.constant([20, 900] as const), once: fc.boolean(),
}).map((each) => ({
  ...each, method: 'pods.bind', of: 'kube-scheduler',
  once: each.once || each.what !== 'delay',
}) as CallFault);

type Made = typeof pod extends fc.Arbitrary<infer T> ? T : never;
type MadeNode = typeof node extends fc.Arbitrary<infer T> ? T : never;
interface Step {
  readonly pods: readonly Made[];
  readonly nodes: readonly MadeNode[];
  /** The kind and index of the node or Pod to delete in this step. */
  readonly leaves: { readonly kind: string; readonly which: number };
  readonly fault: CallFault | undefined;
}

const step: fc.Arbitrary<Step> = fc.record({
  pods: fc.array(pod, { maxLength: 7 }),
  nodes: fc.array(node, { maxLength: 2 }),
  leaves: fc.record({
    kind: fc.constantFrom('pod', 'pod', 'node', ''), which: fc.nat(30),
  }),
  fault: fc.option(fault, { nil: undefined }),
});

/** Creates a cluster with etcd, an API server and a scheduler, but no kubelets
 *  to run the Pods. */
function emptyCluster(): Cluster {
  const all = createCluster({ nodes: [], boot: 'cold' }).components;
  const isNeeded = /^(etcd|kube-apiserver|kube-scheduler|kubectl|service-acc)/;
  const cluster = createCluster({
    nodes: [], boot: 'cold', seed: 1,
    slots: Object.fromEntries(all.filter((name) => !isNeeded.test(name))
      .map((name) => [name, 'empty'])),
  });
  cluster.run('3s');
  create(cluster, PRIORITIES.map((value) => ({
    apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass',
    metadata: { name: `of-${value}` }, value,
  })));
  return cluster;
}

function create(cluster: Cluster, items: readonly object[]): void {
  if (items.length === 0) return;
  const { result } = kubectl(cluster, ['create', '-f', '-'],
    JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  assert.equal(result?.stderr, '');
}

function kubectl(cluster: Cluster, args: readonly string[], input = '') {
  const run = cluster.kubectl(args, input);
  cluster.run('100ms');
  return run;
}

function play(steps: readonly Step[]): Cluster {
  const cluster = emptyCluster();
  let count = 0;
  const named = ({ kind, labels, ...rest }: Made | MadeNode): object => {
    count += 1;
    const name = `${kind.toLowerCase()}-${count}`;
    const more = kind === 'Node' ? { [HOST]: name } : {};
    return {
      apiVersion: 'v1', kind, ...rest,
      metadata: { name, labels: { ...labels, ...more } },
    };
  };
  for (const { pods, nodes, leaves, fault: trouble } of steps) {
    if (trouble !== undefined) cluster.interfere(trouble);
    create(cluster, nodes.map(named));
    if (nodes.length > 0) {
      kubectl(cluster, ['taint', 'nodes', '--all', `${NOT_READY}-`]);
    }
    create(cluster, pods.map(named));
    const there = leaves.kind === '' ? [] : cluster.objects(`${leaves.kind}s`);
    const gone = there[leaves.which % there.length]?.metadata.name;
    if (gone !== undefined) {
      kubectl(cluster, ['delete', leaves.kind, gone, '--wait=false']);
    }
  }
  cluster.run(REST);
  return cluster;
}

test('placements keep to what nodes have and Pods require', () => {
  fc.assert(fc.property(fc.array(step, { minLength: 1, maxLength: 5 }),
    (steps) => {
      const cluster = play(steps);
      assert.deepEqual(brokenBindings(cluster), []);
      assert.deepEqual(needlessWaits(cluster), []);
    }), {
    includeErrorInReport: true,
    numRuns: process.env['CLUSTERWRIGHT_LONG'] === '1' ? 400 : 25,
  });
});
