// Generates scenarios in which the Pod is deleted repeatedly and in different
// ways, similar Pods exist, and requests get lost.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'keep-one';
/** Seconds that each scenario keeps running after its last step. Two requests
 *  in a row may get lost, and each times out after 30 s. */
const REST = 75;

const at = fc.integer({ min: 1, max: 60 });

const step = fc.oneof(
  fc.constantFrom(
    'kubectl delete pod web -n ferry --wait=false',
    'kubectl delete pod web -n ferry --grace-period=0 --force',
  ),
  fc.tuple(
    fc.constantFrom('web', 'till'), fc.constantFrom('default', 'ferry'),
  ).map(([name, namespace]) => `kubectl run ${name} -n ${namespace} `
    + '--image=busybox:1.36 --labels=app=web --command -- sleep 3600'),
  fc.constant('kubectl annotate pod web -n ferry seen=yes --overwrite'),
  fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`),
);
const loss = fc.tuple(
  fc.constantFrom('request', 'reply'),
  fc.constantFrom('pods.create', 'pods.get', 'pods.list'),
).map(([what, method]) => `lose ${what} of ${method} of ${SLOT} once`);
const pause = fc.record({ at, time: fc.integer({ min: 1, max: 30 }) })
  .map((one) => outageSteps(SLOT, { ...one, what: 'pause' }));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  begins: fc.integer({ min: 0, max: 10 }),
  steps: fc.array(fc.record({ at, step }), { maxLength: 8 }),
  losses: fc.array(fc.record({ at, step: loss }), { maxLength: 2 }),
  pauses: fc.array(pause, { maxLength: 2 }),
}).map(({ begins, steps, losses, pauses }) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z',
  happenings: [
    { at: begins, step: 'kubectl create namespace ferry' }, ...steps,
    ...losses, ...pauses.flat(),
  ],
  rest: REST,
}));
