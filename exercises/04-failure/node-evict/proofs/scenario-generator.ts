// Generates scenarios with all kinds of tolerations, taints that are added and
// removed, and requests that get lost.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'taint-eviction-controller';
/** Seconds to run after the last step: enough for a toleration to expire, and
 *  for both eviction requests to get lost and time out after 30 s each. */
const REST = 85;

const at = fc.integer({ min: 1, max: 60 });
const time = fc.integer({ min: 1, max: 40 });
const node = fc.constantFrom('node-1', 'node-2');
const name = fc.constantFrom('ann', 'ben', 'cleo');

const toleration = fc.record({
  key: fc.constantFrom('maintenance', 'flood', undefined),
  effect: fc.constantFrom('NoExecute', undefined, 'NoSchedule'),
  tolerationSeconds: fc.constantFrom(undefined, 20, 0, 7, -1),
}).map(({ key, effect, tolerationSeconds }) => ({
  ...key === undefined ? {} : { key }, operator: 'Exists',
  ...effect === undefined ? {} : { effect },
  // The API server accepts tolerationSeconds only with this effect.
  ...tolerationSeconds === undefined || effect !== 'NoExecute' ? {}
    : { tolerationSeconds },
}));

const pod = fc.record({
  name, node, tolerations: fc.array(toleration, { maxLength: 3 }),
  /** Whether the Pod sets nodeName instead of going through the scheduler. */
  isBound: fc.boolean(),
});

function manifest(
  { name: called, node: where, tolerations, isBound }: PodOf<typeof pod>,
): string {
  return `apiVersion: v1
kind: Pod
metadata: {name: ${called}}
spec:
  ${isBound ? `nodeName: ${where}`
    : `nodeSelector: {kubernetes.io/hostname: ${where}}`}
  tolerations: ${JSON.stringify(tolerations)}
  containers:
  - {name: main, image: busybox:1.36, command: [sleep, "3600"]}
`;
}
type PodOf<T> = T extends Arbitrary<infer U> ? U : never;

/** A step that replaces a node's taints. */
const taints = fc.record({
  at, node,
  taints: fc.subarray([
    { key: 'maintenance', effect: 'NoExecute' },
    { key: 'flood', effect: 'NoExecute' },
    { key: 'dedicated', effect: 'NoSchedule' },
  ]),
}).map((change): TimedStep => ({
  at: change.at,
  step: `kubectl patch node ${change.node} -p '${
    JSON.stringify({ spec: { taints: change.taints } })}'`,
}));

const trouble: Arbitrary<TimedStep[]> = fc.oneof(
  fc.record({
    at,
    step: fc.oneof(
      name.map((called) => `kubectl label pod ${called} seen=yes --overwrite`),
      name.map((called) =>
        `kubectl delete pod ${called} --grace-period=0 --force`),
      fc.tuple(
        fc.constantFrom('request', 'reply'),
        fc.constantFrom('pods.delete', 'pods/status.*', 'events.*'),
      ).map(([what, method]) => `lose ${what} of ${method} of ${SLOT} once`),
      fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`),
    ),
  }).map((one) => [one]),
  fc.record({ at, what: fc.constantFrom('pause', 'crash'), time })
    .map((one) => outageSteps(SLOT, one)),
);

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  pods: fc.array(fc.record({ at: fc.oneof(fc.constant(0), at), pod }),
    { minLength: 1, maxLength: 4 }),
  changes: fc.array(taints, { minLength: 1, maxLength: 4 }),
  troubles: fc.array(trouble, { maxLength: 3 }),
}).map(({ pods, changes, troubles }) => scenarioOf({
  fixture: 'trio epoch=2026-12-01T00:00:00Z',
  happenings: [
    ...pods.map((made, i) => ({
      at: made.at, step: `kubectl apply -f pod-${i + 1}.yaml`,
    })),
    ...changes, ...troubles.flat(),
  ],
  files: Object.fromEntries(pods.map((made, i) =>
    [`pod-${i + 1}.yaml`, manifest(made.pod)])),
  rest: REST,
}));
