// Generates scenarios in which ReplicaSets change and Pods are deleted, while
// watches break, are rejected or expire, and the controller pauses or restarts.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'replicaset-controller';
/** Seconds that each scenario keeps running after its last step, enough for the
 *  informer's back-offs to finish. */
const REST = 130;

const at = fc.integer({ min: 4, max: 40 });
const set = fc.constantFrom('web', 'till');

const change = fc.oneof(
  fc.tuple(set, fc.integer({ min: 0, max: 4 })).map(([name, count]) =>
    `kubectl scale replicaset ${name} --replicas=${count}`),
  set.map((name) => `kubectl delete pods --selector=app=${name} --wait=false`),
  set.map((name) => `kubectl delete replicaset ${name} --wait=false`),
  fc.constant('kubectl apply -f sets.yaml'),
);
const fault = fc.oneof(
  fc.constantFrom(`cut watch of ${SLOT}`, 'expire watches', `replace ${SLOT}`),
  fc.constantFrom('pods.list', 'pods.watch', 'replicasets.watch')
    .map((method) => `refuse ${method} of ${SLOT} with 429 once`),
);
const pause = fc.record({ at, time: fc.integer({ min: 1, max: 20 }) })
  .map((one) => outageSteps(SLOT, { ...one, what: 'pause' }));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  changes: fc.array(fc.record({ at, step: change }), { maxLength: 5 }),
  faults: fc.array(fc.record({ at, step: fault }), { maxLength: 3 }),
  pauses: fc.array(pause, { maxLength: 1 }),
}).map(({ changes, faults, pauses }) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z',
  happenings: [
    { at: 0, step: 'kubectl apply -f sets.yaml' }, ...changes, ...faults,
    ...pauses.flat(),
  ],
  rest: REST,
}));
