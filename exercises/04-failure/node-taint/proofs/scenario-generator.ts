// Generates scenarios in which nodes in one or two zones go down and come back,
// alone or many at once, and users add taints of their own.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'node-lifecycle-controller';
/** Seconds to run after the last step: enough to taint a silent node and the
 *  next one in its zone, even if a write is lost. */
const REST = 100;

const at = fc.integer({ min: 1, max: 90 });

const trouble = (nodes: readonly string[]): Arbitrary<TimedStep[]> => {
  const node = fc.constantFrom(...nodes);
  const change = (
    step: Arbitrary<string>,
  ): Arbitrary<TimedStep[]> => fc.record({ at, step }).map((one) => [one]);
  return fc.oneof(
    // Some nodes go down, temporarily or for good.
    fc.record({
      at, names: fc.subarray([...nodes], { minLength: 1 }),
      time: fc.option(fc.integer({ min: 5, max: 80 })),
    }).map(({ names, ...one }) => names.flatMap((name) =>
      outageSteps(name, { ...one, what: 'crash' }))),
    change(node.map((name) => `crash container-runtime/${name}`)),
    change(node.map((name) => `start container-runtime/${name}`)),
    change(fc.tuple(node, fc.constantFrom('NoSchedule', 'NoExecute')).map(
      ([name, effect]) => `kubectl taint node ${name} dedicated=db:${effect}`)),
    fc.record({ at, time: fc.integer({ min: 1, max: 40 }) }).map((one) =>
      outageSteps(SLOT, { ...one, what: 'pause' })),
    change(fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`)),
  );
};

const loss = fc.record({
  at,
  step: fc.tuple(
    fc.constantFrom('request', 'reply'),
    fc.constantFrom('nodes.patch', 'nodes/status.update', 'nodes.get'),
  ).map(([what, method]) => `lose ${what} of ${method} of ${SLOT} once`),
});

const fixture = fc.constantFrom('trio', 'two-zones');

export const worlds: Arbitrary<GeneratedScenario> = fixture.chain((name) => {
  const joined = name === 'trio' ? ['node-4', 'node-5'] : [];
  const nodes = Array.from({ length: name === 'trio' ? 5 : 6 }, (_, i) =>
    `node-${i + 1}`);
  return fc.record({
    troubles: fc.array(trouble(nodes), { minLength: 1, maxLength: 5 }),
    losses: fc.array(loss, { maxLength: 1 }),
  }).map(({ troubles, losses }) => scenarioOf({
    fixture: `${name} epoch=2026-12-01T00:00:00Z`,
    happenings: [
      ...joined.map((node) => ({ at: 0, step: `join ${node}` })),
      ...troubles.flat(), ...losses,
    ],
    rest: REST,
  }));
});
