// Generates scenarios in which a container fails its probes for a while.

import { scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const trouble = fc.record({
  at: fc.integer({ min: 10, max: 60 }),
  kind: fc.constantFrom('readiness', 'liveness'),
  seconds: fc.integer({ min: 1, max: 40 }),
});

const POD = JSON.stringify({
  apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' },
  spec: {
    containers: [{
      name: 'web', image: 'nginx:1.27',
      readinessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
      livenessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
    }],
  },
});

export const worlds: Arbitrary<GeneratedScenario> = fc.array(trouble, {
  minLength: 1, maxLength: 3,
}).map((troubles) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z', rest: 40,
  files: { 'web.yaml': POD },
  happenings: [
    { at: 1, step: 'kubectl apply -f web.yaml' },
    ...troubles.map(({ at, kind, seconds }) => ({
      at, step: `probe ${kind} of web fails for ${seconds}s`,
    })),
  ],
}));
