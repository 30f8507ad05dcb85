// The autoscaling/v1 HorizontalPodAutoscaler, which has fields only for a CPU
// target. Everything else is carried in annotations.
// Upstream: pkg/apis/autoscaling/v1/conversion.go. The annotations match
// upstream's.

import type * as autoscalingv2
  from '../../../machinery/api/autoscalingv2.ts';
import { defined } from '../../../machinery/api/defined.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { horizontalpodautoscalers } from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { rootOf } from '../schema/index.ts';
import { assemble } from '../validation/decode.ts';
import { checkAutoscaler } from './hpa-validation.ts';
import { horizontalPodAutoscaler } from './horizontal-pod-autoscaler.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';
import { newMetric, oldMetric } from './hpa-metric-conversion.ts';
import type { RawMetric } from './hpa-metric-conversion.ts';

type Autoscaler = autoscalingv2.HorizontalPodAutoscaler;

interface OldAutoscaler extends ApiObject {
  readonly spec: Omit<Autoscaler['spec'], 'metrics' | 'behavior'> & {
    readonly targetCPUUtilizationPercentage?: number;
  };
  readonly status: Pick<Autoscaler['status'],
    'currentReplicas' | 'desiredReplicas' | 'lastScaleTime'> & {
    readonly currentCPUUtilizationPercentage?: number;
  };
}

const PREFIX = 'autoscaling.alpha.kubernetes.io/';
/** The default target CPU utilization, in percent. */
const USUAL = 80;

const resource: Resource<OldAutoscaler> = Object.freeze({
  ...horizontalpodautoscalers as Resource, version: 'v1',
}) as Resource<OldAutoscaler>;

export const oldAutoscaler = defineKind<OldAutoscaler>({
  resource,
  prefix: horizontalPodAutoscaler.prefix,
  structs: `
OldAutoscaler: metadata !ObjectMeta, spec !OldAutoscalerSpec,
  status !OldAutoscalerStatus
OldAutoscalerSpec: scaleTargetRef !CrossVersionObjectReference,
  minReplicas *int32, maxReplicas !int32, targetCPUUtilizationPercentage *int32
OldAutoscalerStatus: observedGeneration *int64, lastScaleTime *time,
  currentReplicas !int32, desiredReplicas !int32,
  currentCPUUtilizationPercentage *int32
`,
  defaulting: { fields: { OldAutoscalerSpec: { minReplicas: 1 } } },
  validation: {
    create: (object, at) => checkAutoscaler(stored(object).spec, at.at('spec')),
    update: (object, old, at) =>
      checkAutoscaler(stored(object).spec, at.at('spec'), stored(old).spec),
  },
  printer: {
    ...horizontalPodAutoscaler.printer!,
    cells: (object, now) =>
      horizontalPodAutoscaler.printer!.cells(stored(object), now),
  },
  subresources: ['status'],
  prepareForCreate: (object) => ({
    ...object, status: { currentReplicas: 0, desiredReplicas: 0 },
  }),
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: keepSpec,
  toStored: (object) => stored(object as OldAutoscaler),
  fromStored: (object) => shown(object as Autoscaler),
});

const OLD = rootOf(resource)!;
const NEW = rootOf(horizontalpodautoscalers)!;

/** Converts an autoscaling/v1 HPA to autoscaling/v2, the storage version. */
function stored(object: OldAutoscaler): Autoscaler {
  const { metadata: { annotations = {}, ...metadata }, spec, status } = object;
  const noted = <T>(name: string): T | undefined =>
    read(annotations[PREFIX + name]) as T | undefined;
  const others = (noted<RawMetric[]>('metrics') ?? []).map(newMetric);
  const { targetCPUUtilizationPercentage: asked, ...rest } = spec;
  const target = asked ?? (others.length === 0 ? USUAL : undefined);
  const kept = Object.entries(annotations)
    .filter(([name]) => !name.startsWith(PREFIX));
  return assemble(NEW, {
    ...object,
    apiVersion: 'autoscaling/v2',
    metadata: {
      ...metadata,
      ...(kept.length > 0 && { annotations: Object.fromEntries(kept) }),
    },
    spec: defined({
      ...rest,
      metrics: [
        ...others, ...(target === undefined ? [] : [{
          type: 'Resource',
          resource: {
            name: 'cpu',
            target: { type: 'Utilization', averageUtilization: target },
          },
        }]),
      ],
      behavior: noted('behavior'),
    }),
    status: defined({
      lastScaleTime: status.lastScaleTime,
      currentReplicas: status.currentReplicas || undefined,
      desiredReplicas: status.desiredReplicas,
      currentMetrics: noted<RawMetric[]>('current-metrics')?.map(newMetric),
      conditions: noted('conditions'),
    }),
  }) as unknown as Autoscaler;
}

/** Converts a stored autoscaling/v2 HPA to autoscaling/v1. */
function shown(object: Autoscaler): OldAutoscaler {
  const { metadata, spec, status } = object;
  const { metrics = [], behavior, ...rest } = spec;
  const { currentMetrics = [], conditions, ...numbers } = status;
  const cpu = metrics.find(isCpuShare);
  const used = currentMetrics.find(({ resource: own }) =>
    own?.name === 'cpu' && own.current.averageUtilization !== undefined);
  const others = metrics.filter((each) => !isCpuShare(each));
  const notes = Object.entries({
    behavior,
    conditions,
    'current-metrics': listOf(currentMetrics),
    metrics: listOf(others),
  }).flatMap(([name, value]) =>
    (value === undefined ? [] : [[PREFIX + name, JSON.stringify(value)]]));
  const annotations = {
    ...metadata.annotations, ...Object.fromEntries(notes) as object,
  };
  return assemble(OLD, {
    ...object,
    apiVersion: 'autoscaling/v1',
    metadata: {
      ...metadata, ...(Object.keys(annotations).length > 0 && { annotations }),
    },
    spec: defined({
      ...rest, targetCPUUtilizationPercentage:
        cpu?.resource?.target.averageUtilization,
    }),
    status: defined({
      ...numbers, currentReplicas: status.currentReplicas ?? 0,
      currentCPUUtilizationPercentage:
        used?.resource?.current.averageUtilization,
    }),
  }) as unknown as OldAutoscaler;
}

function isCpuShare({ resource: own }: autoscalingv2.MetricSpec): boolean {
  return own?.name === 'cpu' && own.target.averageUtilization !== undefined;
}

function listOf(metrics: readonly object[]): readonly RawMetric[] | undefined {
  return metrics.length === 0 ? undefined
    : metrics.map((each) => oldMetric(each as RawMetric));
}

/** Parses a JSON annotation. As in upstream, invalid JSON is ignored. */
function read(text: string | undefined): unknown {
  if (text === undefined) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
