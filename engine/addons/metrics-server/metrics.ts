// Converts the kubelets' container stats into metrics.k8s.io objects.
// Upstream: metrics-server's pkg/storage. As upstream, a new container has
// metrics after 10 s, and the measurement windows have the same length.

import { formatDuration } from '../../machinery/api/duration.ts';
import type { Millis, ObjectMeta, ResourceList }
  from '../../machinery/api/meta.ts';
import { bytesText, milliValue, wholeValue }
  from '../../machinery/api/quantity.ts';
import { formatTime } from '../../machinery/api/time.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { CPU_WINDOW_MS } from '../../machinery/contract/container-stats.ts';
import type { ContainerStats }
  from '../../machinery/contract/container-stats.ts';

/** How long a container must have been running before it has metrics. */
const LEAST_MS: Millis = 10_000;
/** The CPU used by a node's system processes, in millicores. */
const SYSTEM_MILLI = 50;
/** The memory used by a node's system processes, in bytes. */
const SYSTEM_BYTES = 600 * 2 ** 20;
const NANOS_PER_MILLI = 1_000_000;
const SUFFIXES = ['n', 'u', 'm', ''];

/** The end of the measurement window being reported. */
export interface WindowEnd {
  /** Milliseconds since the cluster started. */
  readonly end: Millis;
  /** Milliseconds since 1970. */
  readonly date: Millis;
}

export interface Metrics {
  readonly kind: string;
  readonly apiVersion: string;
  readonly metadata: Partial<ObjectMeta>;
  readonly timestamp: string;
  readonly window: string;
  readonly usage?: ResourceList;
  readonly containers?: readonly {
    readonly name: string;
    readonly usage: ResourceList;
  }[];
}

export function nodeMetrics(
  node: v1.Node,
  stats: readonly ContainerStats[],
  { date }: WindowEnd,
): Metrics {
  const cpu = stats.reduce((sum, { cpuMs }) =>
    sum + cpuMs * 1_000 / CPU_WINDOW_MS, SYSTEM_MILLI);
  const { cpu: cores = '0', memory: room = '0' } = node.status.capacity ?? {};
  const memory = stats.reduce((sum, each) => sum + each.memory, SYSTEM_BYTES);
  return {
    ...headOf('NodeMetrics', node, date, CPU_WINDOW_MS),
    usage: usageOf(Math.min(cpu, milliValue(cores)),
      Math.min(memory, wholeValue(room))),
  };
}

/** Builds a Pod's PodMetrics. Returns undefined until all of its containers
 *  have been running long enough to have metrics. */
export function measuredUsage(
  pod: v1.Pod,
  stats: readonly ContainerStats[],
  { end, date }: WindowEnd,
): Metrics | undefined {
  const windows = stats.map(({ startedAt }) =>
    Math.min(CPU_WINDOW_MS, end - startedAt));
  const least = Math.min(...windows);
  if (stats.length === 0 || least < LEAST_MS) return undefined;
  const { containers, initContainers = [] } = pod.spec;
  const limits = new Map([...containers, ...initContainers]
    .map(({ name, resources }) => [name, resources?.limits?.['cpu']]));
  return {
    ...headOf('PodMetrics', pod, date, least),
    containers: stats.map(({ container, cpuMs, memory }, index) => {
      const limit = limits.get(container);
      const used = cpuMs * 1_000 / windows[index]!;
      const cpu = limit === undefined
        ? used : Math.min(used, milliValue(limit));
      return { name: container, usage: usageOf(cpu, memory) };
    }),
  };
}

/** Builds fake PodMetrics that split the CPU quantity `load` evenly among the
 *  Pods, regardless of their actual usage. */
export function chosenUsage(
  pods: readonly v1.Pod[],
  load: string,
  date: Millis,
): Metrics[] {
  const each = milliValue(load) / pods.length;
  return pods.map((pod) => {
    const { containers } = pod.spec;
    return {
      ...headOf('PodMetrics', pod, date, LEAST_MS),
      containers: containers.map(({ name }) =>
        ({ name, usage: usageOf(each / containers.length, 0) })),
    };
  });
}

function headOf(
  kind: string,
  { metadata: { name, namespace, labels } }: v1.Node | v1.Pod,
  date: Millis,
  windowMs: Millis,
): Metrics {
  return {
    kind,
    apiVersion: 'metrics.k8s.io/v1beta1',
    metadata: {
      name, ...(namespace && { namespace }),
      creationTimestamp: formatTime(date), ...(labels && { labels }),
    },
    timestamp: formatTime(date),
    window: formatDuration(windowMs),
  };
}

/** Formats CPU (in millicores) and memory (in bytes) as resource quantities. */
function usageOf(milli: number, memory: number): ResourceList {
  let amount = Math.round(milli * NANOS_PER_MILLI);
  let suffix = 0;
  while (amount !== 0 && amount % 1_000 === 0 && suffix < 3) {
    amount /= 1_000;
    suffix += 1;
  }
  return {
    cpu: amount === 0 ? '0' : `${amount}${SUFFIXES[suffix]}`,
    memory: bytesText(memory),
  };
}
