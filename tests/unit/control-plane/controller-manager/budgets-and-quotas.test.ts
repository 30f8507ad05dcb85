// Tests PodDisruptionBudgets, ResourceQuotas and Secrets in a full cluster.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createCluster } from '@clusterwright/engine';
import type { Cluster, v1 } from '@clusterwright/engine';
import type * as policyv1 from
  '../../../../engine/machinery/api/policyv1.ts';

function webOf(replicas: number): string {
  return `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: c
        image: busybox:1.36
        command: [sleep, "9999"]
        resources: {requests: {cpu: 100m}, limits: {memory: 64Mi}}
`;
}

function kubectl(cluster: Cluster, args: string[], stdin?: string): string {
  const run = cluster.kubectl(args, stdin);
  cluster.runUntil(() => run.result !== undefined, 60_000);
  return `${run.result?.stdout}${run.result?.stderr}`;
}

function apply(cluster: Cluster, manifest: string): void {
  assert.match(kubectl(cluster, ['apply', '-f', '-'], manifest), /created/);
}

function budgetOf(cluster: Cluster): policyv1.PodDisruptionBudget['status'] {
  const [budget] = cluster
    .objects<policyv1.PodDisruptionBudget>('poddisruptionbudgets.policy');
  return budget!.status;
}

test('a budget counts what may be evicted, and lets no more go', () => {
  const cluster = createCluster({ nodes: 2 });
  apply(cluster, webOf(4));
  apply(cluster, `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 3, selector: {matchLabels: {app: web}}}
`);
  cluster.run('20s');
  const { disruptionsAllowed, currentHealthy, desiredHealthy, expectedPods }
    = budgetOf(cluster);
  assert.deepEqual(
    [disruptionsAllowed, currentHealthy, desiredHealthy, expectedPods],
    [1, 4, 3, 4],
  );
  const drained = kubectl(cluster, [
    'drain', 'node-1', '--ignore-daemonsets', '--timeout=30s',
  ]);
  assert.match(drained, /violate the pod's disruption budget/);
  cluster.run('30s');
  assert.equal(budgetOf(cluster).currentHealthy, 4);
});

test('a budget in per cent goes by the number that is wanted', () => {
  const cluster = createCluster({ nodes: 2 });
  apply(cluster, webOf(4));
  apply(cluster, `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 30%, selector: {matchLabels: {app: web}}}
`);
  cluster.run('20s');
  const { disruptionsAllowed, desiredHealthy } = budgetOf(cluster);
  assert.deepEqual([disruptionsAllowed, desiredHealthy], [2, 2]);
});

test('a budget that cannot count its Pods says so and lets none go', () => {
  const cluster = createCluster();
  const budget = (name: string): string => `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: ${name}}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: ${name}}}}
`;
  apply(cluster, webOf(1).replace('kind: Deployment', 'kind: DaemonSet')
    .replace('  replicas: 1\n', ''));
  apply(cluster, budget('web'));
  kubectl(cluster, ['run', 'lone', '--image=busybox:1.36', '--labels=app=lone',
    '--', 'sleep', '99']);
  apply(cluster, budget('lone'));
  cluster.run('10s');
  const [, { disruptionsAllowed, conditions } = assert.fail()] = cluster
    .objects<policyv1.PodDisruptionBudget>('poddisruptionbudgets.policy')
    .toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
    .map(({ status }) => status);
  assert.deepEqual([disruptionsAllowed, conditions?.[0]?.reason],
    [0, 'SyncFailed']);
  const events = kubectl(cluster, ['get', 'events']);
  for (const text of [
    'CalculateExpectedPodCountFailed',
    'number of expected pods: daemonsets.apps does not implement the scale',
    '(selector: &LabelSelector{MatchLabels:map[string]string{app: lone,},'
      + 'MatchExpressions:[]LabelSelectorRequirement{},}) were found',
  ]) assert.ok(events.includes(text), events);
});

test('a quota holds a Deployment to its share, and gives room back', () => {
  const cluster = createCluster({ nodes: 2 });
  apply(cluster, `
apiVersion: v1
kind: ResourceQuota
metadata: {name: q}
spec: {hard: {pods: "3", requests.cpu: 250m}}
`);
  cluster.run('1s');
  apply(cluster, webOf(3));
  cluster.run('20s');
  const used = () => cluster.objects<v1.ResourceQuota>('resourcequotas')[0]!
    .status.used;
  assert.deepEqual(used(), { 'pods': '2', 'requests.cpu': '200m' });
  const told = cluster.objects<v1.Event>('events')
    .find(({ reason }) => reason === 'FailedCreate');
  assert.match(told!.message!, /exceeded quota: q, requested: requests.cpu=/);
  kubectl(cluster, ['scale', 'deployment/web', '--replicas=1']);
  cluster.run('20s');
  assert.deepEqual(used(), { 'pods': '1', 'requests.cpu': '100m' });
});

test('a quota does not count for ever what hangs on a lost node', () => {
  const cluster = createCluster({ nodes: 2 });
  kubectl(cluster, ['create', 'quota', 'q', '--hard=pods=3']);
  apply(cluster, webOf(3));
  cluster.run('20s');
  cluster.crash('node-1');
  cluster.run('15m');
  const running = cluster.objects<v1.Pod>('pods').filter(({ metadata, spec }) =>
    spec.nodeName === 'node-2' && metadata.deletionTimestamp === undefined);
  assert.equal(running.length, 3);
});

test('a Pod reads a Secret that was written as plain text', () => {
  const cluster = createCluster({ nodes: 1 });
  apply(cluster, `
apiVersion: v1
kind: Secret
metadata: {name: door}
stringData: {code: sesame}
---
apiVersion: v1
kind: Pod
metadata: {name: reader}
spec:
  containers:
  - name: c
    image: busybox:1.36
    command: [sleep, "999"]
    env:
    - {name: CODE, valueFrom: {secretKeyRef: {name: door, key: code}}}
`);
  cluster.run('20s');
  const said = kubectl(cluster, ['exec', 'reader', '--', 'env']);
  assert.match(said, /^CODE=sesame$/m);
});
