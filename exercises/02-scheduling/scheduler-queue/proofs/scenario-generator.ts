// Generates scenarios for the scheduling loop: more Pods than fit, some with
// high priority, nodes that are tainted and untainted, failing binds, and a
// scheduler that pauses or crashes.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'kube-scheduler';
/** Seconds to keep running after the last step. A bind that gets no response
 *  times out after 30 s. */
const REST = 50;

const at = fc.integer({ min: 1, max: 40 });
const name = fc.constantFrom('ann', 'ben', 'cleo', 'dora');

const pod = fc.record({
  name, cpu: fc.constantFrom('3', '1500m', '100m'),
  more: fc.subarray([
    'priorityClassName: system-cluster-critical',
    'schedulingGates: [{name: customs}]', 'schedulerName: ferry-scheduler',
  ], { maxLength: 1 }),
  /** How many seconds the Pod runs. A finished Pod releases its resources. */
  runs: fc.constantFrom(3600, 3600, 5),
});
type PodParts = typeof pod extends Arbitrary<infer Parts> ? Parts : never;

function manifest({ name: called, cpu, more, runs }: PodParts): string {
  return `apiVersion: v1
kind: Pod
metadata: {name: ${called}}
spec:
${more.map((field) => `  ${field}\n`).join('')}  restartPolicy: Never
  containers:
  - name: main
    image: busybox:1.36
    command: [sleep, "${runs}"]
    resources: {requests: {cpu: ${cpu}}}
`;
}

const change = fc.oneof(
  fc.tuple(fc.constantFrom('node-1', 'node-2', 'node-3'),
    fc.constantFrom('', '-')).map(([node, end]) =>
    `kubectl taint node ${node} closed=yes:NoSchedule${end}`),
  name.map((called) => `kubectl delete pod ${called} --wait=false`),
  name.map((called) =>
    `kubectl patch pod ${called} -p '{"spec":{"schedulingGates":null}}'`),
  fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`),
);
const trouble: Arbitrary<TimedStep[]> = fc.oneof(
  fc.record({
    at,
    step: fc.constantFrom(
      `lose request of pods.bind of ${SLOT} once`,
      `lose reply of pods.bind of ${SLOT} once`,
      `refuse pods.bind of ${SLOT} with 500 once`,
      `slow pods.bind of ${SLOT} by 2s before the write once`,
      `slow pods/status.* of ${SLOT} by 2s once`,
    ),
  }).map((one) => [one]),
  fc.record({
    at, what: fc.constantFrom('pause', 'crash'),
    time: fc.integer({ min: 1, max: 20 }),
  }).map((one) => outageSteps(SLOT, one)),
);

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  fixture: fc.constantFrom('solo', 'trio'),
  pods: fc.array(fc.record({ at, pod }), { minLength: 2, maxLength: 7 }),
  changes: fc.array(fc.record({ at, step: change }), { maxLength: 4 }),
  troubles: fc.array(trouble, { maxLength: 2 }),
}).map(({ fixture, pods, changes, troubles }) => scenarioOf({
  fixture: `${fixture} epoch=2026-12-01T00:00:00Z`,
  happenings: [
    ...pods.map((made, i) => ({
      at: made.at, step: `kubectl apply -f pod-${i + 1}.yaml`,
    })),
    ...changes, ...troubles.flat(),
  ],
  files: Object.fromEntries(pods.map((made, i) =>
    [`pod-${i + 1}.yaml`, manifest(made.pod)])),
  rest: REST,
}));
