// Generates scenarios in which objects are created, changed, deleted and
// recreated, while etcd and the API server pause or crash.

import { outageSteps, scenarioOf } from '#kit';
import type { GeneratedScenario } from '#kit';
import fc from 'fast-check';
import type { Arbitrary } from 'fast-check';

const at = fc.integer({ min: 0, max: 20 });

const step = fc.constantFrom(
  'kubectl apply -f ferry.yaml',
  'kubectl delete deployment web --wait=false',
  'kubectl scale deployment/web --replicas=3',
  'kubectl create configmap fares --from-literal=adult=4',
  'kubectl delete configmap fares --wait=false',
  'kubectl get pods --all-namespaces --chunk-size=1',
  'cut watch of kube-apiserver',
  'replace etcd',
);

const absence = fc.tuple(fc.constantFrom('etcd', 'kube-apiserver'), fc.record({
  at, what: fc.constantFrom('pause', 'crash'),
  time: fc.integer({ min: 1, max: 6 }),
})).map(([name, one]) => outageSteps(name, one));

export const worlds: Arbitrary<GeneratedScenario> = fc.record({
  changes: fc.array(fc.record({ at, step }), { minLength: 2, maxLength: 8 }),
  absences: fc.array(absence, { maxLength: 2 }),
}).map(({ changes, absences }) => scenarioOf({
  fixture: 'solo epoch=2026-12-01T00:00:00Z', rest: 8,
  happenings: [...changes, ...absences.flat()],
}));
