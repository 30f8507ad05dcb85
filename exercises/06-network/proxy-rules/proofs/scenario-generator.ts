// Generates kube-proxy scenarios: Pods fail probes and are deleted, Services
// change their policies and ports, and kube-proxy is paused or crashes.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'kube-proxy/node-1';
/** Seconds that each scenario keeps running after its last step. A deleted Pod
 *  keeps serving for four seconds. */
const REST = 8;

const at = fc.integer({ min: 6, max: 20 });

interface App {
  readonly file: string;
  /** The kubectl arguments that select the Service to patch. */
  readonly service: string;
  /** The destinations of the generated traffic. */
  readonly asked: readonly string[];
  readonly pods: readonly (readonly [namespace: string, name: string])[];
}

const APPS: readonly App[] = [{
  file: 'web.yaml', service: 'service web', asked: ['web'],
  pods: [['default', 'web-a'], ['default', 'web-b'], ['default', 'web-c']],
}, {
  file: 'tills.yaml', service: '-n island service till',
  asked: ['svc/till:sell', 'svc/till:count', 'island/till'],
  pods: [
    ['default', 'till-old'], ['default', 'till-new'], ['island', 'here'],
    ['island', 'there'],
  ],
}];

const SPECS = [
  { internalTrafficPolicy: 'Local' }, { internalTrafficPolicy: 'Cluster' },
  { publishNotReadyAddresses: true }, { selector: { app: 'other' } },
  { ports: [{ name: 'other', port: 80, targetPort: 8080 }] },
];

/** Generates an optional readiness failure for a Pod, followed by an optional
 *  deletion. */
function lifeOf([namespace, name]: App['pods'][number]) {
  const failure = fc.record({ at, time: fc.integer({ min: 2, max: 12 }) });
  return fc.tuple(fc.option(failure, { freq: 2 }), fc.option(at, { freq: 2 }))
    .map(([fails, goes]): TimedStep[] => [
      ...fails === null || fails.at >= (goes ?? Infinity) ? [] : [{
        at: fails.at,
        step: `probe readiness of ${namespace}/${name}/${
          name.startsWith('web') ? 'web' : 'till'} fails for ${fails.time}s`,
      }],
      ...goes === null ? [] : [{
        at: goes,
        step: `kubectl -n ${namespace} delete pod ${name} --wait=false`,
      }],
    ]);
}

const outage = fc.record({
  at, what: fc.constantFrom('pause', 'crash'),
  time: fc.integer({ min: 1, max: 6 }),
}).map((one) => outageSteps(SLOT, one));

function scenariosOf(
  { file, service, asked, pods }: App,
): Arbitrary<GeneratedScenario> {
  const step = fc.constantFrom(...SPECS).map((spec) =>
    `kubectl patch ${service} --type=merge -p '${JSON.stringify({ spec })}'`);
  return fc.record({
    lives: fc.tuple(...pods.map(lifeOf)),
    changes: fc.array(fc.record({ at, step }), { maxLength: 2 }),
    outages: fc.array(outage, { maxLength: 1 }),
  }).map(({ lives, changes, outages }) => scenarioOf({
    fixture: 'trio epoch=2026-12-01T00:00:00Z', rest: REST,
    happenings: [
      { at: 0, step: `kubectl apply -f ${file}` },
      ...asked.map((to, i) => ({
        at: 3, step: `traffic users-${i} to ${to} rate=2/s from=node/node-1`,
      })),
      ...lives.flat(), ...changes, ...outages.flat(),
    ],
  }));
}

export const worlds: Arbitrary<GeneratedScenario> =
  fc.oneof(...APPS.map(scenariosOf));
