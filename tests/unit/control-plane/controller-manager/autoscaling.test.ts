// Tests HorizontalPodAutoscalers in a full cluster, mostly in situations that
// our recording of a real cluster (`hpa`) does not cover.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type * as autoscalingv2
  from '../../../../engine/machinery/api/autoscalingv2.ts';
import { Shell } from '../../kubectl/run.ts';

type Autoscaler = autoscalingv2.HorizontalPodAutoscaler;

const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: nginx, resources: {requests: {cpu: 100m}}}
`;

function autoscaler(more = '', kind = 'Deployment'): string {
  return `
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: ${kind}, name: web}
  minReplicas: 2
  maxReplicas: 10
${more}`;
}

const HALF = '{type: Resource, resource: {name: cpu, target: {type: '
  + 'Utilization, averageUtilization: 50}}}';

function begun(manifest: string, load = '100m'): Shell {
  const shell = new Shell({ nodes: 2 });
  shell.cluster.tell('metrics-server', { load });
  shell.say('apply -f -', WEB);
  shell.cluster.run('5s');
  assert.match(shell.say('apply -f -', manifest), /created$/);
  shell.cluster.run('20s');
  return shell;
}

function conditionOf(shell: Shell, type: string): string {
  const [found] = shell.cluster
    .objects<Autoscaler>('horizontalpodautoscalers.autoscaling');
  const condition = found!.status.conditions?.find((each) =>
    each.type === type);
  return `${condition?.status} ${condition?.reason}: ${condition?.message}`;
}

test('describe prints what it did for the recorded autoscaler', () => {
  const shell = begun(autoscaler(`  metrics: [${HALF}]\n`));
  const lines = shell.say('describe hpa web').split('\n');
  const found = lines.filter((line) => !/^Creation|^Annot|^ .*kubectl\./
    .test(line)).slice(2, 16);
  assert.deepEqual(found.map((line) => line.replace(/ {2,}/g, '  ')), [
    'Labels:  <none>', 'Reference:  Deployment/web',
    'Metrics:  ( current / target )',
    '  resource cpu on pods  (as a percentage of request):  50% (50m) / 50%',
    'Min replicas:  2', 'Max replicas:  10',
    'Deployment pods:  2 current / 2 desired', 'Conditions:',
    '  Type  Status  Reason  Message', '  ----  ------  ------  -------',
    '  AbleToScale  True  ReadyForNewScale  recommended size matches current '
      + 'size',
    '  ScalingActive  True  ValidMetricFound  the HPA was able to successfully '
      + 'calculate a replica count from cpu resource utilization (percentage '
      + 'of request)',
    '  ScalingLimited  False  DesiredWithinRange  the desired count is within '
      + 'the acceptable range',
    'Events:  <none>',
  ]);
});

test('says why a metric cannot work that nobody serves', () => {
  const shell = begun(autoscaler(`  metrics:
  - type: Pods
    pods: {metric: {name: hits}, target: {type: AverageValue, averageValue: 1k}}
`));
  assert.equal(conditionOf(shell, 'ScalingActive'), 'False FailedGetPodsMetric:'
    + ' the HPA was unable to compute the replica count: unable to get metric '
    + 'hits: unable to fetch metrics from custom metrics API: no custom metrics'
    + ' API (custom.metrics.k8s.io) registered');
  assert.match(shell.say('get hpa'), / <unknown>\/1k +2 +10 +2 /);
});

test('metrics that work add Pods beside one that fails, and take none', () => {
  const metrics = `  metrics:
  - ${HALF}
  - type: External
    external: {metric: {name: queue}, target: {type: Value, value: "5"}}
`;
  const up = begun(autoscaler(metrics), '400m');
  assert.match(conditionOf(up, 'AbleToScale'), /SucceededRescale: .* to 4$/);
  up.cluster.tell('metrics-server', { load: '10m' });
  up.cluster.run('6m');
  assert.match(conditionOf(up, 'ScalingActive'), /^False FailedGetExternalMet/);
  assert.equal(up.cluster.objects('pods').length, 4);
});

test('says so if the target is not there, or has no scale', () => {
  assert.match(conditionOf(begun(autoscaler('', 'StatefulSet')), 'AbleToScale'),
    /^False FailedGetScale: .* scale: statefulsets.apps "web" not found$/);
  assert.match(conditionOf(begun(autoscaler('', 'Boat')), 'AbleToScale'),
    /scale: no matches for kind "Boat" in group "apps"$/);
});

test('a target with no Pods is left alone', () => {
  const shell = begun(autoscaler());
  shell.say('scale deployment web --replicas=0');
  shell.cluster.run('60s');
  assert.match(conditionOf(shell, 'ScalingActive'), /^False ScalingDisabled: /);
  assert.equal(shell.cluster.objects('pods').length, 0);
});

test('two autoscalers of the same Pods stand in each other\'s way', () => {
  const shell = begun(autoscaler());
  shell.say('autoscale deployment web --max=5 --name=other');
  shell.cluster.run('60s');
  assert.match(conditionOf(shell, 'ScalingActive'), new RegExp('^False '
    + 'AmbiguousSelector: pods by selector app=web are controlled by multiple '
    + 'HPAs: \\[\\{other default\\} \\{web default\\}\\]$'));
});

test('nobody looks before there is an autoscaler', () => {
  const shell = new Shell();
  assert.ok(!shell.cluster.components.includes('horizontal-pod-autoscaler'));
  shell.say('apply -f -', autoscaler());
  assert.ok(shell.cluster.components.includes('horizontal-pod-autoscaler'));
});
