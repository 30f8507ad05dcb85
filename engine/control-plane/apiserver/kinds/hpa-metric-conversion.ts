// Converts HPA metrics between autoscaling/v1 and autoscaling/v2.
// Upstream: pkg/apis/autoscaling/v1/conversion.go. The fields match upstream's.

export type RawMetric = Readonly<Record<string, unknown>>;

/** For each metric source, maps field names in autoscaling/v1 to paths in v2. A
 *  capitalized name is a suffix: `AverageValue` stands for `targetAverageValue`
 *  in a spec and `currentAverageValue` in a status. */
const SOURCES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  resource: {
    name: 'name', AverageUtilization: 'averageUtilization',
    AverageValue: 'averageValue', container: 'container',
  },
  pods: {
    metricName: 'metric.name', selector: 'metric.selector',
    AverageValue: 'averageValue',
  },
  object: {
    target: 'describedObject', metricName: 'metric.name',
    selector: 'metric.selector', Value: 'value', averageValue: 'averageValue',
  },
  external: {
    metricName: 'metric.name', metricSelector: 'metric.selector',
    Value: 'value', AverageValue: 'averageValue',
  },
};
const TYPES = {
  Resource: 'resource', ContainerResource: 'containerResource', Pods: 'pods',
  Object: 'object', External: 'external',
} as const;

function sourceOf({ type }: RawMetric): string | undefined {
  return (TYPES as Readonly<Record<string, string>>)[type as string];
}

/** Pairs each v1 field name with its v2 path. `amounts` is the v2 field that
 *  holds the metric's values. */
function pairs(source: string, amounts: 'current' | 'target') {
  const fields = SOURCES[source === 'containerResource' ? 'resource' : source]!;
  return Object.entries(fields).map(([old, path]) => {
    const isAmount = /^(average|value)/i.test(path);
    return [
      /^[A-Z]/.test(old) ? amounts + old : old,
      (isAmount ? `${amounts}.${path}` : path).split('.'),
    ] as const;
  });
}

export function oldMetric(metric: RawMetric): RawMetric {
  const source = sourceOf(metric);
  if (source === undefined) return metric;
  const own = metric[source] as RawMetric;
  const amounts = own['current'] === undefined ? 'target' : 'current';
  const found: Record<string, unknown> = {};
  for (const [old, path] of pairs(source, amounts)) {
    const value = path.reduce<unknown>((at, step) =>
      (at as RawMetric | undefined)?.[step], own);
    if (value !== undefined) found[old] = value;
  }
  return { type: metric['type'], [source]: found };
}

export function newMetric(metric: RawMetric): never {
  const source = sourceOf(metric);
  if (source === undefined) return metric as never;
  const own = metric[source] as RawMetric;
  const isMeasured = Object.keys(own).some((name) => name.startsWith('curr'));
  const amounts = isMeasured ? 'current' : 'target';
  const found: Record<string, Record<string, unknown> | unknown> = {};
  for (const [old, [first = '', second]] of pairs(source, amounts)) {
    if (own[old] === undefined) continue;
    found[first] = second === undefined ? own[old]
      : { ...found[first] as object, [second]: own[old] };
  }
  if (!isMeasured) {
    const target = found['target'] as RawMetric | undefined;
    const type = target?.['averageUtilization'] !== undefined ? 'Utilization'
      : target?.['averageValue'] === undefined ? 'Value' : 'AverageValue';
    found['target'] = { type, ...target };
  }
  return { type: metric['type'], [source]: found } as never;
}
