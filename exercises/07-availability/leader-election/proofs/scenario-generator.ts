// Generates election scenarios: managers crash and restart, the learner's
// manager freezes, and its requests are delayed, refused or lost.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const YOURS = 'kube-controller-manager/cp-1';
const OTHER = 'kube-controller-manager/cp-2';
/** Seconds that each scenario keeps running after its last step, enough for a
 *  leader to give up and another to take over. */
const REST = 30;

const at = fc.integer({ min: 1, max: 30 });
const time = fc.integer({ min: 1, max: 30 });

// Crashes or pauses a controller manager. Only the learner's is ever paused,
// because the built-in one would keep working on resuming, even if it had lost
// the Lease.
const outage = fc.tuple(fc.constantFrom(
  [YOURS, 'crash'] as const, [YOURS, 'pause'] as const,
  [OTHER, 'crash'] as const,
), at, time).map(([[name, what], from, length]) =>
  outageSteps(name, { at: from, time: length, what }));
const mishap = fc.constantFrom('get', 'update').chain((verb) => {
  const what = `leases.${verb} of ${YOURS}`;
  return fc.constantFrom(
    `refuse ${what} with 500`, `refuse ${what} with 429 once`,
    `lose request of ${what} once`, `lose reply of ${what} once`,
    `slow ${what} by 1ms..3s after the write`,
  );
});

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  outages: fc.array(outage, { maxLength: 1 }),
  mishaps: fc.array(fc.record({ at, step: mishap }), { maxLength: 3 }),
}).map(({ outages, mishaps }) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z control-planes=2 api-servers=1',
  happenings: [...outages.flat(), ...mishaps],
  rest: REST,
}));
