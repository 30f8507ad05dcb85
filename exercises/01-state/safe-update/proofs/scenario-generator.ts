// Generates scenarios in which groups of passengers arrive, users edit the
// ConfigMap meanwhile, and requests are slow, rejected or lost.

import { scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'turnstile';
/** Seconds that each scenario keeps running after its last step, enough for a
 *  lost request to time out and for five slow attempts. */
const REST = 40;

/** The time of a scenario step, in multiples of a quarter second so that steps
 *  often coincide. */
const at = fc.integer({ min: 4, max: 24 }).map((quarters) => quarters / 4);

const group = fc.record({
  at,
  size: fc.integer({ min: 1, max: 8 }),
  apart: fc.constantFrom('0s', '1ms', '15ms'),
});
const edit = fc.constantFrom(
  '{"data":{"count":"0"}}', '{"data":{"count":"42"}}', '{"data":null}',
  '{"data":{"captain":"Berg"}}', '{"metadata":{"labels":null}}',
).map((patch) =>
  `kubectl patch configmap passengers -n ferry --type=merge -p '${patch}'`);
const method = fc.constantFrom('get', 'update', 'patch')
  .map((verb) => `configmaps.${verb} of ${SLOT}`);
const mishap = fc.oneof(
  fc.tuple(method, fc.constantFrom(409, 429, 500, 503))
    .map(([what, code]) => `refuse ${what} with ${code} once`),
  fc.tuple(method, fc.constantFrom('request', 'reply'))
    .map(([what, part]) => `lose ${part} of ${what} once`),
  fc.tuple(method, fc.constantFrom('before', 'after'))
    .map(([what, when]) => `slow ${what} by 1ms..600ms ${when} the write`),
).filter((step) => !/^refuse configmaps.get .* 409/.test(step));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  groups: fc.array(group, { minLength: 1, maxLength: 4 }),
  steps: fc.array(fc.record({ at, step: fc.oneof(edit, mishap) }),
    { maxLength: 8 }),
}).map(({ groups, steps }) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z',
  happenings: [
    { at: 0, step: 'kubectl apply -f ferry.yaml' },
    ...groups.map(({ at: time, size, apart }, i) => ({
      at: time,
      step: `kubectl create configmap group-${i} -n ferry `
        + `--from-literal=arriving=${size} --from-literal=apart=${apart}`,
    })),
    ...steps,
  ],
  rest: REST,
}));
