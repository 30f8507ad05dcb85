// Generates rollout scenarios: a Deployment with random bounds is updated to
// working and broken images, and is scaled along the way.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'deployment-controller';
/** Seconds that each scenario keeps running after its last step. A lost write
 *  takes 30 s to time out. */
const REST = 45;

const at = fc.integer({ min: 8, max: 50 });
const bound = fc.constantFrom(0, 1, 2, '25%', '50%', '100%');
const IMAGES = ['nginx:1.28', 'nginx:1.29', 'nginx:9.99-nosuch'];

const change: Arbitrary<string> = fc.oneof(
  fc.constantFrom(...IMAGES).map((image) =>
    `kubectl set image deployment/web web=${image}`),
  fc.integer({ min: 0, max: 6 }).map((replicas) =>
    `kubectl scale deployment/web --replicas=${replicas}`),
  fc.constantFrom('pause', 'resume').map((verb) =>
    `kubectl rollout ${verb} deployment/web`),
  fc.constantFrom('node-2', 'node-3').map((node) => `crash ${node}`),
  fc.constantFrom(`replace ${SLOT}`, `cut watch of ${SLOT}`),
);
const loss = fc.tuple(
  fc.constantFrom('request', 'reply'),
  fc.constantFrom('replicasets.update', 'replicasets.create',
    'deployments/status.update'),
).map(([what, method]) => `lose ${what} of ${method} of ${SLOT} once`);
const pause = fc.record({ at, time: fc.integer({ min: 1, max: 20 }) })
  .map((one): TimedStep[] => outageSteps(SLOT, { ...one, what: 'pause' }));

function manifest(
  replicas: number, maxSurge: number | string, maxUnavailable: number | string,
): string {
  // The API server rejects a Deployment whose maxSurge and maxUnavailable are
  // both 0.
  const isStuck = maxSurge === 0 && maxUnavailable === 0;
  return JSON.stringify({
    apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' },
    spec: {
      replicas, selector: { matchLabels: { app: 'web' } },
      strategy: { rollingUpdate: {
        maxSurge, maxUnavailable: isStuck ? 1 : maxUnavailable,
      } },
      template: {
        metadata: { labels: { app: 'web' } },
        spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
      },
    },
  });
}

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  replicas: fc.integer({ min: 1, max: 6 }),
  maxSurge: bound, maxUnavailable: bound,
  changes: fc.array(fc.record({ at, step: change }),
    { minLength: 1, maxLength: 5 }),
  losses: fc.array(fc.record({ at, step: loss }), { maxLength: 1 }),
  pauses: fc.array(pause, { maxLength: 1 }),
}).map(({ replicas, maxSurge, maxUnavailable, changes, losses, pauses }) =>
  scenarioOf({
    fixture: 'trio epoch=2026-12-01T00:00:00Z', rest: REST,
    files: { 'web.yaml': manifest(replicas, maxSurge, maxUnavailable) },
    happenings: [
      { at: 0, step: 'kubectl apply -f web.yaml' },
      { at: 1, step: 'kubectl expose deployment web --port=80' },
      { at: 7, step: 'traffic passengers to web rate=2/s' },
      ...changes, ...losses, ...pauses.flat(),
    ],
  }));
