// Generates scenarios for the scores: replicas and bare Pods of all sizes, on
// nodes whose PreferNoSchedule taints and labels change.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'kube-scheduler';
const REST = 20;

const at = fc.integer({ min: 0, max: 30 });
const node = fc.constantFrom('node-1', 'node-2', 'node-3');

const pod = fc.record({
  name: fc.constantFrom('ann', 'ben', 'cleo', 'dora', 'emil'),
  requests: fc.constantFrom('cpu: 1', 'cpu: 100m, memory: 3Gi', 'memory: 1Gi',
    'cpu: 2, memory: 500Mi', ''),
  /** How long the Pod runs. A finished Pod releases its resources. */
  seconds: fc.constantFrom(3600, 5),
  more: fc.subarray([
    'tolerations: [{key: busy, operator: Exists}]',
    'affinity: {nodeAffinity: {'
      + 'preferredDuringSchedulingIgnoredDuringExecution: ['
      + '{weight: 30, preference: {matchExpressions: '
      + '[{key: disk, operator: In, values: [fast]}]}}, '
      + '{weight: 10, preference: {matchExpressions: '
      + '[{key: quiet, operator: Exists}]}}]}}',
  ]),
});
type PodParts = typeof pod extends Arbitrary<infer Parts> ? Parts : never;

function manifest({ name, requests, seconds, more }: PodParts): string {
  return `apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
${more.map((field) => `  ${field}\n`).join('')}  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "${seconds}"]
    resources: {requests: {${requests}}}
`;
}

const change = fc.oneof(
  fc.tuple(fc.constantFrom('cordon', 'uncordon'), node).map(([verb, name]) =>
    `kubectl ${verb} ${name}`),
  fc.tuple(node, fc.constantFrom('busy', 'old'), fc.constantFrom('', '-'))
    .map(([name, key, end]) =>
      `kubectl taint node ${name} ${key}=yes:PreferNoSchedule${end}`),
  fc.tuple(node, fc.constantFrom('disk=fast', 'disk-', 'quiet=yes'))
    .map(([name, label]) => `kubectl label node ${name} ${label}`),
  fc.constantFrom(1, 4, 7).map((replicas) =>
    `kubectl scale deployment web --replicas=${replicas}`),
  fc.constantFrom('ann', 'ben', 'cleo').map((name) =>
    `kubectl delete pod ${name} --grace-period=0 --force`),
  fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`),
);
const pause = fc.record({ at, time: fc.integer({ min: 1, max: 10 }) })
  .map((one) => outageSteps(SLOT, { ...one, what: 'pause' }));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  fixture: fc.constantFrom('trio', 'mixed'),
  pods: fc.array(fc.record({ at, pod }), { minLength: 1, maxLength: 6 }),
  changes: fc.array(fc.record({ at, step: change }), { maxLength: 6 }),
  pauses: fc.array(pause, { maxLength: 1 }),
}).map(({ fixture, pods, changes, pauses }) => scenarioOf({
  fixture: `${fixture} epoch=2026-12-01T00:00:00Z`,
  happenings: [
    {
      at: 0,
      step: 'kubectl create deployment web --image=nginx:1.27 --replicas=2',
    },
    ...pods.map((made, i) => ({
      at: made.at, step: `kubectl apply -f pod-${i + 1}.yaml`,
    })),
    ...changes, ...pauses.flat(),
  ],
  files: Object.fromEntries(pods.map((made, i) =>
    [`pod-${i + 1}.yaml`, manifest(made.pod)])),
  rest: REST,
}));
