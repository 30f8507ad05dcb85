// Generates scenarios for the filter. Pods vary in requests, host ports,
// selectors and tolerations. Nodes fill up, empty and change while other Pods
// are pending.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'kube-scheduler';
/** Seconds to keep running after the last step. A bind that gets no response
 *  times out after 30 s and is then retried. */
const REST = 40;

const at = fc.integer({ min: 0, max: 30 });
const node = fc.constantFrom('node-1', 'node-2', 'node-3');

const pod = fc.record({
  name: fc.constantFrom('ann', 'ben', 'cleo', 'dora', 'emil'),
  namespace: fc.constantFrom('default', 'default', 'kube-public'),
  cpu: fc.constantFrom('1', '3', '100m', '5'),
  /** How long the Pod runs. A finished Pod releases its resources. */
  seconds: fc.constantFrom(3600, 5),
  more: fc.subarray([
    'hostPort', 'nodeSelector: {kubernetes.io/hostname: node-2}',
    'tolerations: [{operator: Exists}]',
  ]),
});
type PodParts = typeof pod extends Arbitrary<infer Parts> ? Parts : never;

function manifest(
  { name, namespace, cpu, seconds, more }: PodParts,
): string {
  const ports = more.includes('hostPort')
    ? '\n    ports: [{containerPort: 80, hostPort: 8080}]' : '';
  const fields = more.filter((field) => field !== 'hostPort')
    .map((field) => `  ${field}\n`).join('');
  return `apiVersion: v1
kind: Pod
metadata: {name: ${name}, namespace: ${namespace}}
spec:
${fields}  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "${seconds}"]
    resources: {requests: {cpu: ${cpu}}}${ports}
`;
}

const change = fc.oneof(
  fc.tuple(fc.constantFrom('cordon', 'uncordon'), node).map(([verb, name]) =>
    `kubectl ${verb} ${name}`),
  fc.tuple(node, fc.constantFrom('NoSchedule', 'NoExecute'),
    fc.constantFrom('', '-')).map(([name, effect, end]) =>
    `kubectl taint node ${name} dedicated=db:${effect}${end}`),
  fc.constantFrom('ann', 'ben', 'cleo').map((name) =>
    `kubectl delete pod ${name} --grace-period=0 --force`),
  fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`),
);
const loss = fc.constantFrom('request', 'reply').map((what) =>
  `lose ${what} of pods.bind of ${SLOT} once`);
const pause = fc.record({ at, time: fc.integer({ min: 1, max: 20 }) })
  .map((one) => outageSteps(SLOT, { ...one, what: 'pause' }));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  fixture: fc.constantFrom('solo', 'trio', 'mixed'),
  pods: fc.array(fc.record({ at, pod }), { minLength: 1, maxLength: 7 }),
  changes: fc.array(fc.record({ at, step: change }), { maxLength: 5 }),
  losses: fc.array(fc.record({ at, step: loss }), { maxLength: 1 }),
  pauses: fc.array(pause, { maxLength: 1 }),
}).map(({ fixture, pods, changes, losses, pauses }) => scenarioOf({
  fixture: `${fixture} epoch=2026-12-01T00:00:00Z`,
  happenings: [
    ...pods.map((made, i) => ({
      at: made.at, step: `kubectl apply -f pod-${i + 1}.yaml`,
    })),
    ...changes, ...losses, ...pauses.flat(),
  ],
  files: Object.fromEntries(pods.map((made, i) =>
    [`pod-${i + 1}.yaml`, manifest(made.pod)])),
  rest: REST,
}));
