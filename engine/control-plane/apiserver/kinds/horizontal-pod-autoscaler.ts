// The HorizontalPodAutoscaler kind: scales a workload to match its load. The
// HPA controller does the scaling.
// Upstream: pkg/registry/autoscaling, pkg/apis/autoscaling/v2 and
// printHorizontalPodAutoscaler.

import type * as autoscalingv2
  from '../../../machinery/api/autoscalingv2.ts';
import { horizontalpodautoscalers } from '../../../machinery/api/resource.ts';
import { change, fill } from '../defaulting/index.ts';
import { age, columns } from '../printing/index.ts';
import { notNegative } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { checkAutoscaler } from './hpa-validation.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';

type Autoscaler = autoscalingv2.HorizontalPodAutoscaler;
type Rules = autoscalingv2.HPAScalingRules;

/** The default metric: 80% average CPU utilization. */
const CPU_80: readonly autoscalingv2.MetricSpec[] = [{
  type: 'Resource',
  resource: {
    name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 },
  },
}];

const SCALE_UP: Rules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [
    { type: 'Pods', value: 4, periodSeconds: 15 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ],
};
/** The default scale-down rules. The stabilization window is left unset because
 *  it comes from a controller flag. */
const SCALE_DOWN: Rules = {
  selectPolicy: 'Max',
  policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
};

const UNKNOWN = '<unknown>';
/** The maximum number of metrics shown in the Targets column. */
const SHOWN_MAX = 2;

export const horizontalPodAutoscaler = defineKind<Autoscaler>({
  resource: horizontalpodautoscalers,
  structs: `
HorizontalPodAutoscaler: metadata !ObjectMeta,
  spec !HorizontalPodAutoscalerSpec, status !HorizontalPodAutoscalerStatus
HorizontalPodAutoscalerSpec: scaleTargetRef !CrossVersionObjectReference,
  minReplicas *int32, maxReplicas !int32, metrics []MetricSpec,
  behavior *HorizontalPodAutoscalerBehavior
CrossVersionObjectReference: kind !string, name !string, apiVersion string
MetricSpec: type !MetricSourceType, object *ObjectMetricSource,
  pods *PodsMetricSource, resource *ResourceMetricSource,
  containerResource *ContainerResourceMetricSource,
  external *ExternalMetricSource
HorizontalPodAutoscalerBehavior: scaleUp *HPAScalingRules,
  scaleDown *HPAScalingRules
HPAScalingRules: stabilizationWindowSeconds *int32,
  selectPolicy *ScalingPolicySelect, policies []HPAScalingPolicy,
  tolerance *quantity
HPAScalingPolicy: type !HPAScalingPolicyType, value !int32, periodSeconds !int32
ObjectMetricSource: describedObject !CrossVersionObjectReference,
  target !MetricTarget, metric !MetricIdentifier
PodsMetricSource: metric !MetricIdentifier, target !MetricTarget
ResourceMetricSource: name !ResourceName, target !MetricTarget
ContainerResourceMetricSource: name !ResourceName, target !MetricTarget,
  container !string
ExternalMetricSource: metric !MetricIdentifier, target !MetricTarget
MetricIdentifier: name !string, selector *LabelSelector
MetricTarget: type !MetricTargetType, value *quantity, averageValue *quantity,
  averageUtilization *int32
HorizontalPodAutoscalerStatus: observedGeneration *int64, lastScaleTime *time,
  currentReplicas int32, desiredReplicas !int32,
  currentMetrics ![]MetricStatus,
  conditions []HorizontalPodAutoscalerCondition@type
HorizontalPodAutoscalerCondition: type !HorizontalPodAutoscalerConditionType,
  status !ConditionStatus, lastTransitionTime time, reason string,
  message string
MetricStatus: type !MetricSourceType, object *ObjectMetricStatus,
  pods *PodsMetricStatus, resource *ResourceMetricStatus,
  containerResource *ContainerResourceMetricStatus,
  external *ExternalMetricStatus
ObjectMetricStatus: metric !MetricIdentifier, current !MetricValueStatus,
  describedObject !CrossVersionObjectReference
PodsMetricStatus: metric !MetricIdentifier, current !MetricValueStatus
ResourceMetricStatus: name !ResourceName, current !MetricValueStatus
ContainerResourceMetricStatus: name !ResourceName, current !MetricValueStatus,
  container !string
ExternalMetricStatus: metric !MetricIdentifier, current !MetricValueStatus
MetricValueStatus: value *quantity, averageValue *quantity,
  averageUtilization *int32
`,
  defaulting: {
    fields: {
      HorizontalPodAutoscalerSpec: { minReplicas: 1, metrics: CPU_80 },
    },
    finishes: { HorizontalPodAutoscalerBehavior: withRules },
  },
  validation: {
    create: ({ spec }, at) => checkAutoscaler(spec, at.at('spec')),
    update: ({ spec }, old, at) =>
      checkAutoscaler(spec, at.at('spec'), old.spec),
    status: ({ status }, _, at) => checkStatus(status, at.at('status')),
  },
  printer: {
    columns: columns(
      'Name', 'Reference', 'Targets', 'MinPods', 'MaxPods', 'Replicas', 'Age',
    ),
    cells: ({ metadata, spec, status }, now) => [
      metadata.name,
      `${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`,
      targets(spec.metrics ?? [], status.currentMetrics ?? []),
      String(spec.minReplicas ?? '<unset>'),
      spec.maxReplicas,
      status.currentReplicas ?? 0,
      age(metadata.creationTimestamp, now),
    ],
  },
  subresources: ['status'],
  prepareForCreate: (object) => ({ ...object, status: { desiredReplicas: 0 } }),
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: keepSpec,
});

function withRules(
  sent: autoscalingv2.HorizontalPodAutoscalerBehavior,
): autoscalingv2.HorizontalPodAutoscalerBehavior {
  const { scaleUp = {}, scaleDown = {} } = sent;
  return change('HorizontalPodAutoscalerBehavior', sent, {
    scaleUp: fill('HPAScalingRules', scaleUp, SCALE_UP),
    scaleDown: fill('HPAScalingRules', scaleDown, SCALE_DOWN),
  });
}

function checkStatus(
  { currentReplicas, desiredReplicas }:
  autoscalingv2.HorizontalPodAutoscalerStatus,
  at: Place,
): void {
  notNegative(currentReplicas, at.at('currentReplicas'));
  notNegative(desiredReplicas, at.at('desiredReplicas'));
}

/** Formats the current and target value of each metric, such as 'cpu:
 *  12%/50%'. */
function targets(
  specs: readonly autoscalingv2.MetricSpec[],
  statuses: readonly autoscalingv2.MetricStatus[],
): string {
  if (specs.length === 0) return '<none>';
  const all = specs.map((spec, index) => targetText(spec, statuses[index]));
  const more = all.length - SHOWN_MAX;
  const shown = all.slice(0, SHOWN_MAX).join(', ');
  return more > 0 ? `${shown} + ${more} more...` : shown;
}

function targetText(
  spec: autoscalingv2.MetricSpec,
  status: autoscalingv2.MetricStatus | undefined,
): string {
  const own = spec.resource ?? spec.containerResource;
  if (own !== undefined) {
    const current = (status?.resource ?? status?.containerResource)?.current;
    const { averageValue, averageUtilization: per } = own.target;
    if (averageValue !== undefined) {
      return `${own.name}: ${current?.averageValue ?? UNKNOWN}/${averageValue}`;
    }
    const used = current?.averageUtilization;
    return `${own.name}: ${used === undefined ? UNKNOWN : `${used}%`}/${
      per === undefined ? '<auto>' : `${per}%`}`;
  }
  const { target } = (spec.pods ?? spec.object ?? spec.external)!;
  const current = (status?.pods ?? status?.object ?? status?.external)?.current;
  const { value, averageValue } = target;
  if (averageValue === undefined) {
    return `${current?.value ?? UNKNOWN}/${value}`;
  }
  return `${current?.averageValue ?? UNKNOWN}/${averageValue}${
    spec.pods === undefined ? ' (avg)' : ''}`;
}
