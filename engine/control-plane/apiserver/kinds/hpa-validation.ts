// Validates the spec of a HorizontalPodAutoscaler.
// Upstream: pkg/apis/autoscaling/validation. The messages and order match
// upstream's.

import type * as autoscalingv2
  from '../../../machinery/api/autoscalingv2.ts';
import { dnsLabel } from '../../../machinery/api/names.ts';
import { milliValue } from '../../../machinery/api/quantity.ts';
import { NOT_NEGATIVE } from '../validation/checks.ts';
import { pathSegment } from '../validation/names.ts';
import type { Place } from '../validation/place.ts';
import { checkName } from '../validation/resources.ts';

type Spec = autoscalingv2.HorizontalPodAutoscalerSpec;
type Reference = autoscalingv2.CrossVersionObjectReference;

const PERIOD_MAX = 1_800;
const WINDOW_MAX = 3_600;
const SELECT_POLICIES = ['Disabled', 'Max', 'Min'];
const POLICY_TYPES = ['Percent', 'Pods'];
const METRIC_TYPES = [
  'ContainerResource', 'External', 'Object', 'Pods', 'Resource',
];
const TARGET_TYPES = ['Utilization', 'Value', 'AverageValue'];
const EITHER = 'must set either a target raw value or a target utilization';
const BOTH = 'may not set both a target raw value and a target utilization';

/** Validates an HPA spec. On update, `old` is the previous spec. The apiVersion
 *  of scaleTargetRef is not checked if both apiVersion and kind are
 *  unchanged. */
export function checkAutoscaler(spec: Spec, at: Place, old?: Spec): void {
  const { minReplicas: min = 1, maxReplicas: max, scaleTargetRef } = spec;
  if (min < 1) {
    at.at('minReplicas')
      .invalid(min, 'must be greater than or equal to 1');
  }
  const ofMax = at.at('maxReplicas');
  if (!max) ofMax.required('must be set and greater than 0');
  else if (max < 0) ofMax.invalid(max, 'must be greater than or equal to 1');
  if (max < min) {
    ofMax.invalid(max, 'must be greater than or equal to `minReplicas`');
  }
  const { kind, apiVersion } = scaleTargetRef;
  const before = old?.scaleTargetRef;
  const isKnown = before?.kind === kind && before.apiVersion === apiVersion;
  checkReference(scaleTargetRef, at.at('scaleTargetRef'), isKnown ? 'any'
    : kind === 'ReplicationController' ? 'core' : 'group');
  at.at('metrics').each(spec.metrics, checkMetric);
  const isOutside = spec.metrics?.some(({ type }) =>
    type === 'Object' || type === 'External');
  if (min === 0 && !isOutside) {
    at.at('metrics').forbidden('must specify at least one Object or External '
      + 'metric to support scaling to zero replicas');
  }
  const { scaleUp, scaleDown } = spec.behavior ?? {};
  checkRules(scaleUp, at.at('behavior').at('scaleUp'));
  checkRules(scaleDown, at.at('behavior').at('scaleDown'));
}

/** Validates an object reference. `version` sets the rule for its apiVersion:
 *  'group' requires an API group, 'core' requires only valid syntax, and 'any'
 *  accepts everything. */
function checkReference(
  { kind, name, apiVersion = '' }: Reference,
  at: Place,
  version: 'group' | 'core' | 'any',
): void {
  for (const [field, value] of Object.entries({ kind, name })) {
    if (!value) at.at(field).required();
    else at.at(field).name(value, pathSegment);
  }
  if (version === 'any') return;
  const slashes = apiVersion.split('/').length - 1;
  if (slashes > 1) {
    at.at('apiVersion').invalid(apiVersion,
      `unexpected GroupVersion string: ${apiVersion}`);
  } else if (version === 'group' && !/^[^/]+\//.test(apiVersion)) {
    at.at('apiVersion')
      .invalid(apiVersion, 'apiVersion must specify API group');
  }
}

function checkRules(
  rules: autoscalingv2.HPAScalingRules | undefined,
  at: Place,
): void {
  if (rules === undefined) return;
  const {
    stabilizationWindowSeconds: window = 0, selectPolicy = 'Max',
    policies = [], tolerance = '0',
  } = rules;
  const ofWindow = at.at('stabilizationWindowSeconds');
  if (window < 0) {
    ofWindow.invalid(window, 'must be greater than or equal to zero');
  }
  if (window > WINDOW_MAX) {
    ofWindow.invalid(window, `must be less than or equal to ${WINDOW_MAX}`);
  }
  at.at('selectPolicy').oneOf(selectPolicy, SELECT_POLICIES);
  if (policies.length === 0) {
    at.at('policies').required('must specify at least one Policy');
  }
  at.at('policies').each(policies, checkPolicy);
  if (milliValue(tolerance) < 0) {
    at.at('tolerance').invalid(tolerance, NOT_NEGATIVE);
  }
}

function checkPolicy(
  { type, value, periodSeconds: period }: autoscalingv2.HPAScalingPolicy,
  at: Place,
): void {
  at.at('type').oneOf(type, POLICY_TYPES);
  if (value <= 0) at.at('value').invalid(value, 'must be greater than zero');
  const ofPeriod = at.at('periodSeconds');
  if (period <= 0) ofPeriod.invalid(period, 'must be greater than zero');
  if (period > PERIOD_MAX) {
    ofPeriod.invalid(period, `must be less than or equal to ${PERIOD_MAX}`);
  }
}

/** The validator for each source field of a MetricSpec, in the order in which
 *  the fields are examined. */
const SOURCES = {
  object: checkObject, external: checkExternal, pods: checkPods,
  resource: checkResource, containerResource: checkContainer,
} as const;

type SourceName = keyof typeof SOURCES;

function checkMetric(metric: autoscalingv2.MetricSpec, at: Place): void {
  const { type } = metric;
  const ofType = at.at('type');
  if (!type) ofType.required('must specify a metric source type');
  ofType.oneOf(type, METRIC_TYPES);
  const present = (Object.keys(SOURCES) as SourceName[])
    .filter((name) => metric[name] !== undefined);
  const [first] = present;
  if (first !== undefined) {
    SOURCES[first](metric[first] as never, at.at(first));
  }
  const meant = METRIC_TYPES.includes(type)
    ? type[0]!.toLowerCase() + type.slice(1) : undefined;
  if (meant === undefined) ofType.notSupported(type, METRIC_TYPES);
  else if (!present.includes(meant as SourceName)) {
    at.at(meant).required(
      'must populate information for the given metric source');
  }
  if (present.length === 1) return;
  for (const name of present) {
    if (name === meant) continue;
    at.at(name).forbidden('must populate the given metric source only');
  }
}

function checkObject(
  { describedObject, metric, target }: autoscalingv2.ObjectMetricSource,
  at: Place,
): void {
  checkReference(describedObject, at.at('describedObject'), 'core');
  checkIdentifier(metric, at.at('metric'));
  checkTarget(target, at.at('target'));
  if (target.value ?? target.averageValue) return;
  at.at('target').at('averageValue')
    .required('must set either a target value or averageValue');
}

function checkExternal(
  { metric, target }: autoscalingv2.ExternalMetricSource,
  at: Place,
): void {
  checkIdentifier(metric, at.at('metric'));
  const place = at.at('target');
  checkTarget(target, place);
  const { value, averageValue } = target;
  if (!value && !averageValue) {
    place.at('averageValue').required(
      'must set either a target value for metric or a per-pod target');
  } else if (value && averageValue) {
    place.at('value').forbidden(
      'may not set both a target value for metric and a per-pod target');
  }
}

function checkPods(
  { metric, target }: autoscalingv2.PodsMetricSource,
  at: Place,
): void {
  checkIdentifier(metric, at.at('metric'));
  checkTarget(target, at.at('target'));
  if (target.averageValue !== undefined) return;
  at.at('target').at('averageValue')
    .required('must specify a positive target averageValue');
}

function checkContainer(
  source: autoscalingv2.ContainerResourceMetricSource,
  at: Place,
): void {
  const { name, container } = source;
  if (name) checkName(name, at.at('name'));
  if (!container) at.at('container').required('must specify a container');
  else at.at('container').name(container, dnsLabel);
  checkResource(source, at);
}

function checkResource(
  { name, target }: autoscalingv2.ResourceMetricSource,
  at: Place,
): void {
  if (!name) at.at('name').required('must specify a resource name');
  const place = at.at('target');
  checkTarget(target, place);
  const { averageUtilization, averageValue } = target;
  if (averageUtilization === undefined && averageValue === undefined) {
    place.at('averageUtilization').required(EITHER);
  } else if (averageUtilization !== undefined && averageValue !== undefined) {
    place.at('averageValue').forbidden(BOTH);
  }
}

function checkIdentifier(
  { name }: autoscalingv2.MetricIdentifier,
  at: Place,
): void {
  if (!name) at.at('name').required('must specify a metric name');
  else at.at('name').name(name, pathSegment);
}

function checkTarget(target: autoscalingv2.MetricTarget, at: Place): void {
  const { type, value, averageValue, averageUtilization = 1 } = target;
  if (!type) at.at('type').required('must specify a metric target type');
  if (!TARGET_TYPES.includes(type)) {
    at.at('type').invalid(type,
      'must be either Utilization, Value, or AverageValue');
  }
  for (const [field, amount] of Object.entries({ value, averageValue })) {
    if (amount === undefined || milliValue(amount) > 0) continue;
    at.at(field).invalid(amount, 'must be positive');
  }
  if (averageUtilization >= 1) return;
  at.at('averageUtilization')
    .invalid(averageUtilization, 'must be greater than 0');
}
