// Generates scenarios with nodes that go down temporarily or for good, late
// Lease renewals, clock skew, and a controller that is paused or restarted.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'node-lifecycle-controller';
/** Seconds to run after the last step: enough for even a new node's grace
 *  period to expire, and for a lost write to time out. */
const REST = 105;

const at = fc.integer({ min: 1, max: 120 });
const node = fc.constantFrom('node-1', 'node-2', 'node-3');

function change(step: Arbitrary<string>): Arbitrary<TimedStep[]> {
  return fc.record({ at, step }).map((one) => [one]);
}

const trouble: Arbitrary<TimedStep[]> = fc.oneof(
  fc.record({
    at, node, what: fc.constantFrom('', '', 'kubelet/', 'container-runtime/'),
    time: fc.option(fc.integer({ min: 5, max: 100 })),
  }).map(({ node: name, what, ...one }) =>
    outageSteps(`${what}${name}`, { ...one, what: 'crash' })),
  change(node.map((name) => `kubectl label node ${name} seen=yes --overwrite`)),
  change(fc.constant('register node-4')),
  fc.record({ at, time: fc.integer({ min: 1, max: 70 }) }).map((one) =>
    outageSteps(SLOT, { ...one, what: 'pause' })),
  change(fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`)),
);

const loss = fc.tuple(
  fc.constantFrom('request', 'reply'),
  fc.constantFrom('nodes/status.*', 'pods/status.*'),
).map(([what, method]) => `lose ${what} of ${method} of ${SLOT} once`);

/** A condition that holds from the start of a scenario: clock skew, delayed
 *  Lease renewals, or a workload on each node. */
const condition: Arbitrary<string> = fc.oneof(
  fc.tuple(node, fc.constantFrom('-10m', '+10m')).map(([name, by]) =>
    `skew ${name} by ${by}`),
  node.map((name) => `delay renewals of ${name} by 0s..39s`),
  fc.constant('kubectl apply -f web-per-node.yaml'),
);

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  conditions: fc.uniqueArray(condition, { maxLength: 3 }),
  troubles: fc.array(trouble, { minLength: 1, maxLength: 5 }),
  losses: fc.array(change(loss), { maxLength: 1 }),
}).map(({ conditions, troubles, losses }) => scenarioOf({
  fixture: 'trio epoch=2026-12-01T00:00:00Z',
  happenings: [
    ...conditions.map((step) => ({ at: 0, step })), ...troubles.flat(),
    ...losses.flat(),
  ],
  rest: REST,
}));
