// Tests serving the same HorizontalPodAutoscalers as autoscaling/v1 and
// autoscaling/v2.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newMetric, oldMetric }
  from
  '../../../../engine/control-plane/apiserver/kinds/hpa-metric-conversion.ts';
import { Shell } from '../../kubectl/run.ts';

const OLD = `
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 10
`;

test('a manifest of the older form is served in both', () => {
  const shell = new Shell();
  shell.say('apply -f -', `${OLD}  targetCPUUtilizationPercentage: 50\n`);
  assert.match(shell.say('get hpa'), / cpu: <unknown>\/50% +1 +10 +0 /);
  const path = 'namespaces/default/horizontalpodautoscalers/web';
  const { spec } = JSON.parse(
    shell.say(`get --raw /apis/autoscaling/v1/${path}`)) as {
    readonly spec: object;
  };
  assert.deepEqual(spec, {
    scaleTargetRef: { kind: 'Deployment', name: 'web', apiVersion: 'apps/v1' },
    minReplicas: 1, maxReplicas: 10, targetCPUUtilizationPercentage: 50,
  });
});

test('without a target CPU is to be at 80 %', () => {
  const shell = new Shell();
  shell.say('apply -f -', OLD);
  assert.match(shell.say('get hpa'), / cpu: <unknown>\/80% /);
});

test('a write of the older form keeps what it has no field for', () => {
  const shell = new Shell();
  shell.say('apply -f -', OLD);
  const patch = { spec: {
    behavior: { scaleDown: { stabilizationWindowSeconds: 7 } },
    metrics: [{ type: 'Resource', resource: {
      name: 'memory', target: { type: 'AverageValue', averageValue: '1Gi' },
    } }],
  } };
  shell.say(`patch hpa web --type=merge -p '${JSON.stringify(patch)}'`);
  const path = '/apis/autoscaling/v1/namespaces/default/'
    + 'horizontalpodautoscalers/web';
  const old = JSON.parse(shell.say(`get --raw ${path}`)) as {
    readonly metadata: { readonly annotations: Record<string, string> };
  };
  assert.equal(
    old.metadata.annotations['autoscaling.alpha.kubernetes.io/metrics'],
    '[{"type":"Resource","resource":{"name":"memory",'
      + '"targetAverageValue":"1Gi"}}]');
  shell.say('replace -f -', JSON.stringify(old).replace(
    '"maxReplicas":10', '"maxReplicas":11'));
  assert.match(shell.say('get hpa'), / memory: <unknown>\/1Gi +1 +11 /);
  assert.match(shell.say('describe hpa'), /Stabilization Window: 7 seconds/);
});

const NAMED = { name: 'hits', selector: { matchLabels: { a: 'b' } } };
const METRICS = [
  { type: 'Resource', resource: {
    name: 'cpu', target: { type: 'Utilization', averageUtilization: 5 } } },
  { type: 'ContainerResource', containerResource: {
    name: 'cpu', target: { type: 'AverageValue', averageValue: '5m' },
    container: 'c' } },
  { type: 'Pods', pods: {
    metric: NAMED, target: { type: 'AverageValue', averageValue: '5' } } },
  { type: 'Object', object: {
    describedObject: { kind: 'Service', name: 'web' },
    target: { type: 'Value', value: '5' }, metric: NAMED } },
  { type: 'External', external: {
    metric: NAMED, target: { type: 'AverageValue', averageValue: '5' } } },
  { type: 'Resource', resource: {
    name: 'cpu', current: { averageUtilization: 5, averageValue: '5m' } } },
  { type: '' },
];

test('each type of metric comes back as it was', () => {
  for (const metric of METRICS) {
    const old = oldMetric(metric);
    assert.deepEqual(newMetric(old), metric, JSON.stringify(old));
  }
});
