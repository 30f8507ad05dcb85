// Reads Pod resource usage from the metrics API.
// Upstream: pkg/controller/podautoscaler/metrics/client.go. The behavior
// matches upstream's, but without custom or external metrics, as in a cluster
// with no adapter.

import type { Process } from '../../../kernel/process.ts';
import { parseDuration } from '../../../machinery/api/duration.ts';
import { milliValue } from '../../../machinery/api/quantity.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type { Client } from '../../../machinery/contract/component.ts';
import type { PodMetric, PodMetrics } from './replica-calculator.ts';
import { send } from './rest-client.ts';

interface Item {
  readonly metadata: { readonly name: string };
  readonly timestamp: string;
  readonly window: string;
  readonly containers: readonly {
    readonly name: string;
    readonly usage: Readonly<Record<string, string>>;
  }[];
}

/** A query for the metrics of a set of Pods. */
export interface MetricsQuery {
  readonly namespace: string;
  /** A label selector string, such as 'app=web'. */
  readonly selector: string;
  readonly resource: string;
  /** The container to measure. If absent, all containers are summed. */
  readonly container?: string | undefined;
}

/** Fetches Pod metrics. Returns an error message if there are none. */
export function* readMetrics(
  client: Client,
  wanted: MetricsQuery,
): Process<PodMetrics | string> {
  const { namespace, selector } = wanted;
  const path = `/apis/metrics.k8s.io/v1beta1/namespaces/${namespace}/pods`
    + `?labelSelector=${encodeURIComponent(selector)}`;
  const { body, problem } = yield* send(client, { method: 'GET', path });
  if (problem !== undefined) {
    return `unable to fetch metrics from resource metrics API: ${problem}`;
  }
  const { items } = body as { readonly items: readonly Item[] };
  if (items.length === 0) {
    return 'no metrics returned from resource metrics API';
  }
  return new Map(items.flatMap((item) => {
    const value = valueOf(item, wanted);
    return value === undefined ? [] : [[item.metadata.name, value] as const];
  }));
}

/** Sums a Pod's usage. Returns undefined if a container does not report the
 *  resource. */
function valueOf(
  { timestamp, window, containers }: Item,
  { resource, container }: MetricsQuery,
): PodMetric | undefined {
  const amounts = containers
    .filter(({ name }) => container === undefined || name === container)
    .map(({ usage }) => milliValue(usage[resource] ?? ''));
  if (amounts.length === 0 || amounts.some(Number.isNaN)) return undefined;
  return {
    at: parseTime(timestamp),
    windowMs: parseDuration(window) ?? 0,
    value: amounts.reduce((total, amount) => total + amount, 0),
  };
}
