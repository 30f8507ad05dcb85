// Computes a replica count for each metric of an HPA. The largest count wins.
// Upstream: computeReplicasForMetrics and computeStatusFor… of
// pkg/controller/podautoscaler/horizontal.go. The messages match upstream's.
// Custom and external metrics are unavailable, as on a real cluster that has no
// metrics adapter installed.

import type { Process } from '../../../kernel/process.ts';
import type * as autoscalingv2 from '../../../machinery/api/autoscalingv2.ts';
import type { Millis } from '../../../machinery/api/meta.ts';
import { bytesText, formatMilli, milliValue, parseQuantity }
  from '../../../machinery/api/quantity.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Client } from '../../../machinery/contract/component.ts';
import { goSelector } from '../format-selector.ts';
import { readMetrics } from './metrics-client.ts';
import { replicasFor } from './replica-calculator.ts';
import type { Tolerances } from './replica-calculator.ts';

type Autoscaler = autoscalingv2.HorizontalPodAutoscaler;
type MetricSpec = autoscalingv2.MetricSpec;
type MetricStatus = autoscalingv2.MetricStatus;

/** The inputs shared by all metrics of one HPA sync. */
export interface MetricContext {
  readonly client: Client;
  readonly autoscaler: Autoscaler;
  /** The target's current spec.replicas. */
  readonly replicas: number;
  /** The label selector of the target's Pods, as a string. */
  readonly selector: string;
  readonly pods: readonly v1.Pod[];
  readonly now: Millis;
  readonly tolerance: number;
  readonly initializationMs: Millis;
  readonly readinessDelayMs: Millis;
}

/** Why a metric could not be evaluated. */
interface Failure {
  /** The Event and condition reason, such as 'FailedGetResourceMetric'. */
  readonly reason: string;
  readonly message: string;
  /** The error message including which metric failed. It is used in the summary
   *  of all invalid metrics. */
  readonly among: string;
}

interface Success {
  readonly replicas: number;
  /** The metric's description in Events. */
  readonly name: string;
  readonly status: MetricStatus;
}

export interface Proposals {
  /** One status per metric, in spec order. A failed metric has the type ''. */
  readonly statuses: readonly MetricStatus[];
  readonly failures: readonly Failure[];
  /** The largest replica count that any metric proposes, or undefined if the
   *  HPA must not scale. */
  readonly best: { readonly replicas: number; readonly name: string }
    | undefined;
}

const UNKNOWN: MetricStatus = { type: '' };

/** Evaluates all of an HPA's metrics. If some metrics fail, the remaining ones
 *  may scale the target up but not down. */
export function* proposalsOf(around: MetricContext): Process<Proposals> {
  const statuses: MetricStatus[] = [];
  const failures: Failure[] = [];
  let best: Success | undefined;
  for (const spec of around.autoscaler.spec.metrics ?? []) {
    const proposal = yield* proposalOf(around, spec);
    if ('reason' in proposal) {
      failures.push(proposal);
      statuses.push(UNKNOWN);
      continue;
    }
    statuses.push(proposal.status);
    if (best === undefined || proposal.replicas > best.replicas) {
      best = proposal;
    }
  }
  const isHeld = best !== undefined && failures.length > 0
    && best.replicas < around.replicas;
  return { statuses, failures, best: isHeld ? undefined : best };
}

function* proposalOf(
  around: MetricContext,
  spec: MetricSpec,
): Process<Success | Failure> {
  const { resource, containerResource: one } = spec;
  const source = resource ?? one;
  if (source === undefined) return withoutAdapter(around.autoscaler, spec);
  const found = yield* measured(around, source, one?.container);
  if (typeof found !== 'string') return found;
  return {
    reason: one === undefined
      ? 'FailedGetResourceMetric' : 'FailedGetContainerResourceMetric',
    message: found,
    among: one === undefined
      ? `failed to get ${source.name} resource metric value: ${found}`
      : `failed to get ${one.container} container metric value: ${found}`,
  };
}

/** Evaluates a resource metric. Returns an error message if that fails. */
function* measured(
  around: MetricContext,
  { name: resource, target }: autoscalingv2.ResourceMetricSource,
  container: string | undefined,
): Process<Success | string> {
  const { client, autoscaler, selector } = around;
  const { averageValue, averageUtilization: utilization = 0 } = target;
  const isValue = averageValue !== undefined;
  const start = `failed to get ${resource} ${
    isValue ? 'usage' : 'utilization'}: `;
  const { namespace } = autoscaler.metadata;
  const metrics = yield* readMetrics(client, {
    namespace, selector, resource, container,
  });
  if (typeof metrics === 'string') {
    return `${start}unable to get metrics for resource ${resource}: ${metrics}`;
  }
  const found = replicasFor({
    ...around, metrics, resource, container,
    target: isValue ? { value: milliValue(averageValue) } : { utilization },
    tolerances: tolerancesOf(autoscaler, around.tolerance),
  });
  if (typeof found === 'string') return start + found;
  const current = {
    averageValue: amountOf(resource, found.value),
    ...(!isValue && { averageUtilization: found.utilization! }),
  };
  const status: MetricStatus = container === undefined
    ? { type: 'Resource', resource: { name: resource, current } }
    : {
      type: 'ContainerResource',
      containerResource: { name: resource, current, container },
    };
  const kind = container === undefined ? '' : 'container ';
  return {
    replicas: found.replicas,
    status,
    name: isValue ? `${resource} resource`
      : `${resource} ${kind}resource utilization (percentage of request)`,
  };
}

/** Formats milli-units as a quantity. Whole bytes of memory get a suffix, as in
 *  '50Mi'. */
function amountOf(resource: string, milli: number): string {
  const isWhole = resource === 'memory' && milli % 1_000 === 0;
  return isWhole ? bytesText(milli / 1_000) : formatMilli(milli);
}

function tolerancesOf(
  { spec: { behavior } }: Autoscaler,
  tolerance: number,
): Tolerances {
  const own = (rules: autoscalingv2.HPAScalingRules | undefined): number =>
    (rules?.tolerance === undefined
      ? tolerance : parseQuantity(rules.tolerance));
  return {
    scaleDown: own(behavior?.scaleDown), scaleUp: own(behavior?.scaleUp),
  };
}

/** Returns the failure for a metric of type Pods, Object or External. This
 *  simulator does not serve the APIs for those metrics. */
function withoutAdapter(
  { metadata: { namespace } }: Autoscaler,
  { pods, object, external }: MetricSpec,
): Failure {
  const custom = 'unable to fetch metrics from custom metrics API: no custom '
    + 'metrics API (custom.metrics.k8s.io) registered';
  if (pods !== undefined) {
    const message = `unable to get metric ${pods.metric.name}: ${custom}`;
    return {
      reason: 'FailedGetPodsMetric', message,
      among: `failed to get pods metric value: ${message}`,
    };
  }
  if (object !== undefined) {
    const { describedObject: { kind, name }, metric } = object;
    const message = `unable to get metric ${metric.name}: ${custom} on ${kind
    } ${namespace}/${name}`;
    return {
      reason: 'FailedGetObjectMetric', message,
      among: `failed to get object metric value: ${message}`,
    };
  }
  const { metric: { name, selector } } = external!;
  const shown = selector === undefined ? 'nil' : goSelector(selector);
  const message = `unable to get external metric ${namespace}/${name}/${shown
  }: unable to fetch metrics from external metrics API: the server could not `
    + `find the requested resource (get ${name}.external.metrics.k8s.io)`;
  return {
    reason: 'FailedGetExternalMetric', message,
    among: `failed to get ${name} external metric value: ${message}`,
  };
}
