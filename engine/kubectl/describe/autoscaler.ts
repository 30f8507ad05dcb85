// `kubectl describe` output for HorizontalPodAutoscalers.
// Upstream: pkg/describe describeHorizontalPodAutoscalerV2. The output matches
// kubectl's.

import type * as autoscalingv2 from '../../machinery/api/autoscalingv2.ts';
import type { Describer } from './describer.ts';
import { longTime, UNSET, writeLabels, writeName } from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

type Value = autoscalingv2.MetricValueStatus;

const UNKNOWN = '<unknown>';

export const horizontalPodAutoscaler:
Describer<autoscalingv2.HorizontalPodAutoscaler> = {
  write(sheet, object) {
    const { metadata, spec, status } = object;
    const { scaleTargetRef: { kind, name }, behavior, metrics = [] } = spec;
    writeName(sheet, object);
    writeLabels(sheet, object);
    sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
    sheet.field('Reference', `${kind}/${name}`);
    sheet.field('Metrics', '( current / target )');
    for (const [index, metric] of metrics.entries()) {
      sheet.line(1, ...metricCells(metric, status.currentMetrics?.[index]));
    }
    sheet.field('Min replicas', spec.minReplicas ?? UNSET);
    sheet.field('Max replicas', spec.maxReplicas);
    if (behavior !== undefined) {
      sheet.line(0, 'Behavior:');
      writeRules(sheet, 'Scale Up', behavior.scaleUp);
      writeRules(sheet, 'Scale Down', behavior.scaleDown);
    }
    sheet.field(`${kind} pods`, `${status.currentReplicas ?? 0} current / ${
      status.desiredReplicas} desired`);
    const { conditions = [] } = status;
    if (conditions.length === 0) return;
    sheet.line(0, 'Conditions:');
    sheet.table(1, ['Type', 'Status', 'Reason', 'Message'],
      conditions.map((each) =>
        [each.type, each.status, each.reason, each.message]));
  },
};

/** Returns a metric's cells: its name, and its 'current / target' values. */
function metricCells(
  { type, resource, containerResource, pods, object, external }:
  autoscalingv2.MetricSpec,
  status: autoscalingv2.MetricStatus | undefined,
): readonly string[] {
  const measured = resource ?? containerResource;
  if (measured !== undefined) {
    const current = (status?.resource ?? status?.containerResource)?.current;
    const of = containerResource === undefined ? ''
      : ` of container "${containerResource.container}"`;
    return resourceCells(`resource ${measured.name}${of} on pods`,
      measured.target, current);
  }
  if (pods !== undefined) {
    return [`"${pods.metric.name}" on pods:`,
      amounts(status?.pods?.current, pods.target, 'averageValue')];
  }
  const source = object ?? external!;
  const { target } = source;
  const isAverage = object === undefined
    ? target.averageValue !== undefined : target.type === 'AverageValue';
  const on = object === undefined ? ''
    : ` on ${object.describedObject.kind}/${object.describedObject.name}`;
  const what = isAverage ? 'average value' : 'value';
  return [
    `"${source.metric.name}"${on} (target ${what}):`,
    amounts(status?.[type === 'Object' ? 'object' : 'external']?.current,
      target, isAverage ? 'averageValue' : 'value'),
  ];
}

function resourceCells(
  name: string,
  target: autoscalingv2.MetricTarget,
  current: Value | undefined,
): readonly string[] {
  if (target.averageValue !== undefined) {
    return [`${name}:`, amounts(current, target, 'averageValue')];
  }
  const { averageUtilization: used, averageValue } = current ?? {};
  const { averageUtilization: wanted } = target;
  return [`${name}  (as a percentage of request):`,
    `${used === undefined ? UNKNOWN : `${used}% (${averageValue})`} / ${
      wanted === undefined ? '<auto>' : `${wanted}%`}`];
}

function amounts(
  current: Value | undefined,
  target: Value,
  field: 'value' | 'averageValue',
): string {
  return `${current?.[field] ?? UNKNOWN} / ${target[field]}`;
}

function writeRules(
  sheet: TabWriter,
  name: string,
  rules: autoscalingv2.HPAScalingRules | undefined,
): void {
  if (rules === undefined) return;
  const { stabilizationWindowSeconds: window, policies = [] } = rules;
  sheet.line(1, `${name}:`);
  if (window !== undefined) {
    sheet.line(2, `Stabilization Window: ${window} seconds`);
  }
  if (policies.length === 0) return;
  sheet.line(2, `Select Policy: ${rules.selectPolicy ?? 'Max'}`);
  sheet.line(2, 'Policies:');
  for (const { type, value, periodSeconds } of policies) {
    sheet.line(3, `- Type: ${type}`, `Value: ${value}`,
      `Period: ${periodSeconds} seconds`);
  }
}
