// Generates scenarios that delete Pods with different grace periods, and may
// crash the kubelet during the termination.

import { scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'kubelet/node-1';

const pod = fc.record({
  at: fc.integer({ min: 10, max: 30 }),
  isDeaf: fc.boolean(),
  grace: fc.integer({ min: 3, max: 20 }),
});
const killed = fc.record({
  at: fc.integer({ min: 10, max: 35 }),
  method: fc.constantFrom('cri.stopContainer', 'cri.stopPodSandbox',
    'pods/status.patch', 'pods.delete'),
  when: fc.constantFrom('before', 'after'),
}).map(({ at, method, when }): TimedStep[] => [
  { at, step: `crash ${SLOT} ${when} ${method}` },
  { at: at + 25, step: `start ${SLOT}` },
]);

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  pods: fc.array(pod, { minLength: 1, maxLength: 3 }),
  crashes: fc.array(killed, { maxLength: 1 }),
}).map(({ pods, crashes }) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z', rest: 45,
  happenings: [
    ...pods.flatMap(({ at, isDeaf, grace }, i): TimedStep[] => [
      {
        at: 1,
        step: `kubectl run pod-${i} ${isDeaf
          ? '--image=busybox:1.36 --command -- sleep 3600'
          : '--image=nginx:1.27'}`,
      },
      {
        at,
        step: `kubectl delete pod pod-${i} --grace-period=${grace} `
          + '--wait=false',
      },
    ]),
    ...crashes.flat(),
  ],
}));
