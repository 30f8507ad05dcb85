// Generates scenarios in which ReplicaSets change often, their Pods are
// deleted, and the controller's requests are slow or rejected.

import { scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'replicaset-controller';
/** Seconds that each scenario keeps running after its last step, enough for the
 *  longest back-off and for Pods to become available. */
const REST = 40;

/** The time of a scenario step, in multiples of a quarter second so that
 *  changes arrive while a worker is busy. */
const at = fc.integer({ min: 4, max: 32 }).map((quarters) => quarters / 4);

const change = fc.oneof(
  fc.tuple(
    fc.constantFrom('replicaset counters', 'deployment tickets'),
    fc.integer({ min: 0, max: 4 }),
  ).map(([what, replicas]) =>
    `kubectl patch ${what} -p '{"spec":{"replicas":${replicas}}}'`),
  fc.constantFrom(
    'kubectl delete pods -l app=counters --wait=false',
    `replace ${SLOT}`, `cut watch of ${SLOT}`,
  ),
).chain((step) => at.map((time): TimedStep[] => [{ at: time, step }]));

/** Rejects or delays one kind of request for up to three seconds. */
function trouble(method: string): Arbitrary<TimedStep[]> {
  return fc.tuple(
    at, fc.integer({ min: 1, max: 3 }),
    fc.constantFrom(`refuse ${method} of ${SLOT} with 503`,
      `slow ${method} of ${SLOT} by 100ms..900ms after the write`),
  ).map(([from, time, step]) =>
    [{ at: from, step }, { at: from + time, step: `mend ${method}` }]);
}

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  changes: fc.array(change, { maxLength: 8 }),
  troubles: fc.subarray(['pods.create', 'pods.delete', 'replicasets/status.*'])
    .chain((methods) => fc.tuple(...methods.map(trouble))),
}).map(({ changes, troubles }) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z',
  happenings: [
    { at: 0, step: 'kubectl apply -f counters.yaml' },
    { at: 0, step: 'kubectl apply -f tickets.yaml' },
    ...changes.flat(), ...troubles.flat(),
  ],
  rest: REST,
}));
