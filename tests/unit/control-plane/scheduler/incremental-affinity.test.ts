// The scheduler updates its inter-Pod affinity counts incrementally. Tests that
// they always equal a full recount.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import type * as v1 from '../../../../engine/machinery/api/v1.ts';
import { Cache } from '../../../../engine/control-plane/scheduler/cache.ts';
import type { Snapshot }
  from '../../../../engine/control-plane/scheduler/framework.ts';
import { interPodAffinity }
  from
  '../../../../engine/control-plane/scheduler/plugins/inter-pod-affinity.ts';
import { podInfoOf }
  from '../../../../engine/control-plane/scheduler/pod-info.ts';
import '../../../harness/fast-check-seed.ts';

const LABELS = ['web', 'db'].map((app) => ({ app }));
const TERMS = LABELS.flatMap((matchLabels) => ['zone', 'host'].map(
  (topologyKey) => ({ topologyKey, labelSelector: { matchLabels } })));
const AFFINITIES: readonly (v1.Affinity | undefined)[] = [
  undefined,
  ...TERMS.flatMap((term) => [
    { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
    { podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [term],
    } },
    { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [
      { weight: 7, podAffinityTerm: term },
    ] } },
  ]),
];

function podOf(uid: number, kind: number, node?: number): v1.Pod {
  return {
    apiVersion: 'v1', kind: 'Pod',
    metadata: {
      name: `p${uid}`, uid: `${uid}`, namespace: 'default',
      labels: LABELS[kind % 2]!,
    },
    spec: {
      containers: [{ name: 'main' }],
      affinity: AFFINITIES[kind % AFFINITIES.length],
      ...(node !== undefined && { nodeName: `n${node}` }),
    },
    status: {},
  } as unknown as v1.Pod;
}

function nodeOf(number: number, zone: number): v1.Node {
  const name = `n${number}`;
  return {
    metadata: { name, labels: { host: name, zone: `z${zone % 3}` } },
    status: { allocatable: { cpu: '4' } },
  } as unknown as v1.Node;
}

const plugin = interPodAffinity(() => undefined);

function verdicts(kind: number, snapshot: Snapshot): readonly unknown[] {
  const pod = podInfoOf(podOf(-1, kind));
  const filter = plugin.filter(pod, snapshot);
  const scorer = plugin.score(pod, snapshot, snapshot.nodes);
  return snapshot.nodes.map((node) =>
    [filter?.(node)?.reasons, scorer?.scoreOf(node)]);
}

test('incremental counts equal those computed from scratch', () => {
  const change = fc.record({
    what: fc.constantFrom('pod', 'pod', 'pod', 'gone', 'node', 'node gone'),
    which: fc.nat(5), kind: fc.nat(30),
  });
  fc.assert(fc.property(fc.array(change, { maxLength: 30 }), (changes) => {
    const cache = new Cache();
    for (const i of [0, 1, 2]) cache.setNode(nodeOf(i, i));
    for (const [uid, { what, which, kind }] of changes.entries()) {
      if (what === 'pod') cache.setPod(podOf(uid, kind, which));
      else if (what === 'gone') cache.removePod(podOf(kind, 0));
      else if (what === 'node') cache.setNode(nodeOf(which, kind));
      else cache.removeNode(`n${which}`);
      const anew = { nodes: cache.nodes, nodesWithImage: () => 0 };
      for (const asked of [0, 1, kind]) {
        assert.deepEqual(verdicts(asked, cache), verdicts(asked, anew));
      }
    }
  }), { includeErrorInReport: true });
});
