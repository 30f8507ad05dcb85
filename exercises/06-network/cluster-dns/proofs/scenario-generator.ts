// Generates DNS scenarios: Services and Pods are created, deleted and changed
// while a client looks them up, and the server sometimes crashes.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario, TimedStep } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const SLOT = 'dns/node-1';
const REST = 6;
const NAMES = [
  'tickets', 'ledger', 'weather', 'ledger-0.ledger', 'ledger.default',
  '10-244-1-6.ledger', '10-244-1-6.tickets', 'tickets.kube-system',
  'kube-dns.kube-system', 'example.com',
];

const at = fc.integer({ min: 5, max: 20 });
const service = fc.constantFrom('tickets', 'ledger', 'weather');
const pod = fc.constantFrom('ledger-0', 'ledger-1');

const change: Arbitrary<string> = fc.oneof(
  service.map((name) => `kubectl delete service ${name}`),
  fc.tuple(service, service).map(([name, to]) =>
    `kubectl create service externalname ${name} --external-name=${
      to}.default.svc.cluster.local`),
  service.map((name) => `kubectl patch service ${name} -p `
    + '\'{"spec":{"publishNotReadyAddresses":true}}\''),
  pod.map((name) => `kubectl delete pod ${name} --wait=false`),
  pod.map((name) => `kubectl label pod ${name} app-`),
  pod.map((name) => `probe readiness of ${name}/web fails for 4s`),
  fc.constantFrom('kubectl apply -f harbour.yaml', `replace ${SLOT}`),
);
const crash = fc.record({ at, time: fc.integer({ min: 1, max: 5 }) })
  .map((one): TimedStep[] => outageSteps(SLOT, { ...one, what: 'crash' }));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  names: fc.subarray(NAMES, { minLength: 1, maxLength: 3 }),
  changes: fc.array(fc.record({ at, step: change }), { maxLength: 5 }),
  crashes: fc.array(crash, { maxLength: 1 }),
}).map(({ names, changes, crashes }) => scenarioOf({
  fixture: 'solo dns=pods epoch=2026-12-01T00:00:00Z', rest: REST,
  happenings: [
    { at: 0, step: 'kubectl apply -f harbour.yaml' },
    ...names.map((name, i) => ({
      at: 4,
      step: `traffic users-${i} to http://${name} rate=2/s from=pod/clerk`,
    })),
    ...changes, ...crashes.flat(),
  ],
}));
