// Generates scenarios for the ReplicaSet controller: scaling, Pod deletions,
// label changes, refused requests and delayed watch events.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'replicaset-controller';
/** Seconds that each scenario keeps running after its last step. Two requests
 *  may be lost in a row, and each takes 30 s to time out. */
const REST = 85;

const at = fc.integer({ min: 2, max: 50 });
const name = fc.constantFrom('ferry', 'tug');
const node = fc.constantFrom('node-1', 'node-2', 'node-3');

function setManifest(called: string, replicas: number, grace: number): string {
  return `apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: ${called}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${called}}}
  template:
    metadata: {labels: {app: ${called}, line: north}}
    spec:
      terminationGracePeriodSeconds: ${grace}
      containers:
      - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
`;
}

function podManifest(called: string, where: string, ends: boolean): string {
  return `apiVersion: v1
kind: Pod
metadata: {name: lone, labels: {app: ${called}}}
spec:
  nodeName: ${where}
  restartPolicy: Never
  terminationGracePeriodSeconds: 2
  containers:
  - {name: main, image: busybox:1.36, command: [sleep, "${ends ? 8 : 3600}"]}
`;
}

const step = fc.oneof(
  fc.tuple(name, fc.integer({ min: 0, max: 7 })).map(([set, count]) =>
    `kubectl scale rs ${set} --replicas=${count}`),
  fc.tuple(name, fc.constantFrom('--wait=false', '--grace-period=0 --force'))
    .map(([set, how]) => `kubectl get pods -l app=${set} -o name | head -n 2 `
      + `| xargs kubectl delete ${how}`),
  fc.tuple(name, fc.constantFrom('dock', 'ferry', 'tug')).map(([set, label]) =>
    `kubectl get pods -l app=${set} -o name | tail -n 1 | xargs kubectl label `
      + `--overwrite app=${label}`),
  fc.constantFrom(
    'kubectl apply -f lone.yaml', 'kubectl delete rs tug --wait=false',
    'kubectl label pod lone app=ferry --overwrite',
    `cut watch of ${SLOT}`, `refuse pods.create of ${SLOT} with 500 once`,
    `lose request of pods.create of ${SLOT} once`,
    `lose reply of pods.create of ${SLOT} once`,
    `refuse pods.delete of ${SLOT} with 500 once`,
  ),
);
const fault: Arbitrary<TimedStep[]> = fc.oneof(
  { arbitrary: fc.record({ at, step }).map((one) => [one]), weight: 6 },
  {
    arbitrary: fc.record({
      at, what: fc.constantFrom('pause', 'crash'),
      time: fc.integer({ min: 1, max: 15 }),
    }).map((one) => outageSteps(SLOT, one)),
    weight: 1,
  },
);

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  replicas: fc.tuple(fc.integer({ max: 6, min: 0 }),
    fc.integer({ max: 6, min: 0 })),
  grace: fc.constantFrom(0, 3, 8),
  lone: fc.tuple(name, node, fc.boolean()),
  lag: fc.constantFrom(0, 0, 300, 700),
  faults: fc.array(fault, { minLength: 1, maxLength: 7 }),
}).map(({ replicas, grace, lone, lag, faults }) => scenarioOf({
  fixture: 'trio epoch=2026-12-01T00:00:00Z',
  happenings: [
    ...lag === 0 ? []
      : [{ at: 0, step: `slow pods.watch of ${SLOT} by ${lag}ms` }],
    { at: 0, step: 'kubectl apply -f ferry.yaml' },
    { at: 1, step: 'kubectl apply -f tug.yaml' },
    ...faults.flat(),
  ],
  files: {
    'ferry.yaml': setManifest('ferry', replicas[0], grace),
    'tug.yaml': setManifest('tug', replicas[1], grace),
    'lone.yaml': podManifest(...lone),
  },
  rest: REST,
}));
