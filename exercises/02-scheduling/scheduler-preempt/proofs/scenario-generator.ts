// Generates scenarios for preemption. Pods of all priorities and sizes, some
// with a disruption budget, start, finish and are deleted on small nodes while
// other Pods are pending.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'kube-scheduler';
/** Seconds to keep running after the last step. A request that gets no response
 *  times out after 30 s, and a victim may take as long to exit. */
const REST = 75;

const CLASSES = [
  ['low', -10], ['usual', 0], ['high', 100], ['highest', 1000],
] as const;

const at = fc.integer({ min: 1, max: 40 });

const pod = fc.record({
  name: fc.constantFrom('ann', 'ben', 'cleo', 'dora', 'emil', 'finn', 'gus'),
  priority: fc.constantFrom(...CLASSES.map(([name]) => name), 'modest'),
  cpu: fc.constantFrom('1', '2', '4'),
  /** How long the Pod runs. A finished Pod releases its resources. */
  seconds: fc.constantFrom(3600, 3600, 8),
  grace: fc.constantFrom(0, 5, 30),
  isCovered: fc.boolean(),
});
type PodParts = typeof pod extends Arbitrary<infer Parts> ? Parts : never;

function manifest(
  { name, priority, cpu, seconds, grace, isCovered }: PodParts,
): string {
  return JSON.stringify({
    apiVersion: 'v1', kind: 'Pod',
    metadata: { name, labels: isCovered ? { app: 'web' } : {} },
    spec: {
      priorityClassName: priority, restartPolicy: 'Never',
      terminationGracePeriodSeconds: grace,
      containers: [{
        name: 'main', image: 'busybox:1.36',
        command: ['sleep', String(seconds)], resources: { requests: { cpu } },
      }],
    },
  });
}

function setUp(maxUnavailable: number): string {
  const classes = [
    ...CLASSES.map(([name, value]) => ({ metadata: { name }, value })),
    { metadata: { name: 'modest' }, value: 100, preemptionPolicy: 'Never' },
  ];
  return [
    ...classes.map((each) => ({
      apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', ...each,
    })),
    {
      apiVersion: 'policy/v1', kind: 'PodDisruptionBudget',
      metadata: { name: 'web' },
      spec: { maxUnavailable, selector: { matchLabels: { app: 'web' } } },
    },
  ].map((each) => JSON.stringify(each)).join('\n---\n');
}

const change = fc.oneof(
  fc.tuple(fc.constantFrom('cordon', 'uncordon'),
    fc.constantFrom('node-1', 'node-2'))
    .map(([verb, node]) => `kubectl ${verb} ${node}`),
  fc.constantFrom('ann', 'ben', 'cleo').map((name) =>
    `kubectl delete pod ${name} --grace-period=0 --force`),
  fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`),
  fc.tuple(fc.constantFrom('request', 'reply'),
    fc.constantFrom('pods.delete', 'pods.bind', 'pods/status.*'))
    .map(([what, method]) => `lose ${what} of ${method} of ${SLOT} once`),
);
const pause = fc.record({ at, time: fc.integer({ min: 1, max: 20 }) })
  .map((one) => outageSteps(SLOT, { ...one, what: 'pause' }));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  fixture: fc.constantFrom('solo', 'trio', 'mixed'),
  maxUnavailable: fc.constantFrom(0, 1),
  pods: fc.array(fc.record({ at, pod }), { minLength: 3, maxLength: 9 }),
  changes: fc.array(fc.record({ at, step: change }), { maxLength: 4 }),
  pauses: fc.array(pause, { maxLength: 1 }),
}).map(({ fixture, maxUnavailable, pods, changes, pauses }) => scenarioOf({
  fixture: `${fixture} epoch=2026-12-01T00:00:00Z`, rest: REST,
  files: {
    'set-up.yaml': setUp(maxUnavailable),
    ...Object.fromEntries(pods.map((made, i) =>
      [`pod-${i + 1}.yaml`, manifest(made.pod)])),
  },
  happenings: [
    { at: 0, step: 'kubectl apply -f set-up.yaml' },
    ...pods.map((made, i) => ({
      at: made.at, step: `kubectl apply -f pod-${i + 1}.yaml`,
    })),
    ...changes, ...pauses.flat(),
  ],
}));
