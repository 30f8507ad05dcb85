// Generates scenarios with containers that keep exiting, under every restart
// policy.

import { scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const pod = fc.record({
  at: fc.integer({ min: 1, max: 30 }),
  policy: fc.constantFrom('Always', 'OnFailure', 'Never'),
  seconds: fc.integer({ min: 0, max: 20 }),
  code: fc.constantFrom(0, 1),
});

export const worlds: Arbitrary<GeneratedScenario> = fc.array(pod, {
  minLength: 1, maxLength: 3,
}).map((pods) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z', rest: 120,
  happenings: pods.map(({ at, policy, seconds, code }, i) => ({
    at,
    step: `kubectl run pod-${i} --image=busybox:1.36 --restart=${policy} `
      + `--command -- sh -c "sleep ${seconds}; exit ${code}"`,
  })),
}));
