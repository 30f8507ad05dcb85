// Tests that the explanation of each scheduling decision matches the actual
// decision in generated scenarios. Uses only the simulation's event log.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';
import type { Cluster, v1 } from '@clusterwright/engine';
import type { Happening } from '@clusterwright/grader';
import { situationsIn }
  from '../../engine/control-plane/scheduler/explain/explanations.ts';
import { schedulerOptions }
  from '../../engine/control-plane/scheduler/config/configured-scheduler.ts';
import { documentsIn } from '../../engine/kubectl/index.ts';
import { assertInWorlds, madeWorld }
  from '../harness/workloads/generated-scenarios.ts';
import { away } from '../../grader/index.ts';

const NODES = `seed=1
- {name: node-1, cpu: 2, labels: {disk: fast, zone: a}}
- {name: node-2, cpu: 4, labels: {disk: slow, zone: a}}
- {name: node-3, cpu: 4, memory: 16Gi, labels: {disk: fast, zone: b}}
- name: node-4
  cpu: 8
  labels: {zone: b}
  taints: [{key: gpu, value: "yes", effect: NoSchedule}]`;

/** The objects that every scenario creates in its first step. */
const FIRST = `apply
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 1000
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`;

const near = (app: string, topologyKey: string) => ({
  requiredDuringSchedulingIgnoredDuringExecution: [
    { topologyKey, labelSelector: { matchLabels: { app } } },
  ],
});

/** Generates a Pod's scheduling constraints, other than resource requests. */
const wishes: Arbitrary<object> = fc.constantFrom<object>(
  {}, {}, {}, { nodeSelector: { disk: 'fast' } },
  { tolerations: [{ key: 'gpu', operator: 'Exists' }] },
  { affinity: { podAntiAffinity: near('web', 'kubernetes.io/hostname') } },
  { affinity: { podAffinity: near('web', 'zone') } },
  { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
  { topologySpreadConstraints: [{
    maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'web' } },
  }] },
);

const moment = fc.integer({ min: 2, max: 60 }).map((halves) => halves / 2);

const placed: Arbitrary<Happening[]> = fc.record({
  at: moment, wish: wishes,
  cpu: fc.constantFrom('100m', '1', '2', '2', '3', '9'),
  app: fc.constantFrom('web', 'db'), isHigh: fc.boolean(),
  replicas: fc.integer({ min: 1, max: 4 }), number: fc.nat({ max: 999 }),
}).map(({ at, wish, cpu, app, isHigh, replicas, number }) => {
  const template = {
    metadata: { labels: { app } },
    spec: {
      ...wish, ...isHigh ? { priorityClassName: 'high' } : {},
      terminationGracePeriodSeconds: 2,
      containers: [
        { name: 'c', image: 'nginx', resources: { requests: { cpu } } },
      ],
    },
  };
  const manifest = { apiVersion: 'apps/v1', kind: 'ReplicaSet',
    metadata: { name: `${app}-${number}` },
    spec: { replicas, selector: { matchLabels: { app } }, template } };
  return [{ at, step: `apply &\n${JSON.stringify(manifest)}` }];
});

const trouble: Arbitrary<Happening[]> = fc.oneof(
  fc.record({ at: moment, what: fc.constantFrom('crash', 'pause'),
    time: fc.integer({ min: 1, max: 9 }) })
    .map((each) => away('kube-scheduler', each)),
  fc.record({ at: moment, step: fc.constantFrom(
    'replace kube-scheduler', 'expire watches',
    'lose reply of pods.bind of kube-scheduler once',
    'refuse pods.bind of kube-scheduler with 500 once',
    'slow pods.bind of kube-scheduler by 3s once',
    'kubectl cordon node-2 &', 'kubectl uncordon node-2 &',
    'kubectl label node node-1 disk- &', 'kubectl delete pods -l app=web &',
    'crash node-3',
  ) }).map((each) => [each]),
);

const scheduler = schedulerOptions(documentsIn);

/** Counts the decisions checked, so that the test cannot pass on scenarios that
 *  have none. */
const seen = { chosen: 0, refused: 0, nominated: 0 };

/** Describes the first decision that its explanation does not account for, or
 *  returns undefined. */
async function faultOf(cluster: Cluster): Promise<string | undefined> {
  cluster.run('60s');
  const entries = [...cluster.entries()];
  for (const { explanation } of situationsIn(entries, { scheduler })) {
    const { pod, at, index, nodeName, message, hasOtherRules } = explanation;
    seen[nodeName !== undefined ? 'chosen'
      : explanation.nominatedNodeName === undefined
        ? 'refused' : 'nominated'] += 1;
    const outcome = entries[index]!;
    // A scheduling attempt with the same result as the previous attempt
    // produces only an Event, and does not update the Pod.
    const after = outcome.kind === 'stored' && outcome.resource === 'pods'
      ? outcome.after as v1.Pod | undefined : undefined;
    const isTold = after === undefined || (nodeName === undefined
      ? after.status.conditions?.some((each) => each.message === message)
      : after.spec.nodeName === nodeName
        || after.status.nominatedNodeName === nodeName);
    if (hasOtherRules || !isTold) {
      return `${pod} at ${at} ms: ${nodeName ?? message}\n${
        JSON.stringify(explanation.nodes, null, 1)}`;
    }
  }
  return undefined;
}

test('each decision of a scheduler follows from what is told of it',
  async () => {
  const worlds = fc.record({
    pods: fc.array(placed, { minLength: 2, maxLength: 9 }),
    troubles: fc.array(trouble, { maxLength: 4 }),
  }).map(({ pods, troubles }) => madeWorld({
    fixture: NODES, rest: 10,
    parts: [[{ at: 0, step: FIRST }], ...pods, ...troubles],
  }));
  await assertInWorlds({ worlds, count: 25, longCount: 400 }, faultOf);
  assert.ok(Math.min(...Object.values(seen)) > 5, JSON.stringify(seen));
});
