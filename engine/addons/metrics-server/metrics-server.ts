// Serves node and Pod resource usage for `kubectl top` and autoscalers. The API
// server proxies metrics.k8s.io requests to this component.
// Upstream: kubernetes-sigs/metrics-server. The responses match upstream's.
// Unlike upstream, kubelets are scraped on demand and report the last complete
// measurement window. Metrics therefore cost nothing until they are requested,
// and the first response needs no warm-up.

import { all } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import { ApiError, isApiError } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key, List, Millis, NodeName } from '../../machinery/api/meta.ts';
import { parseTime } from '../../machinery/api/time.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Message, ServerContext }
  from '../../machinery/contract/component.ts';
import { CPU_WINDOW_MS } from '../../machinery/contract/container-stats.ts';
import type { ContainerStats }
  from '../../machinery/contract/container-stats.ts';
import { chosenUsage, measuredUsage, nodeMetrics } from './metrics.ts';
import type { Metrics, WindowEnd } from './metrics.ts';

/** A metrics request proxied by the API server. */
interface MetricsRequest {
  readonly metrics: 'nodes' | 'pods';
  readonly namespace?: string;
  /** The name of a single node or Pod. Omit it to list all of them. */
  readonly name?: string;
  readonly labelSelector?: string;
}

/** Overrides that the calling code sends to replace the real measurements.
 *  Omitted fields keep their previous values. */
interface Overrides {
  /** A fake total CPU usage, such as '900m', to divide among the Pods in each
   *  response. */
  readonly load?: string;
  /** An error message to fail every request with. '' turns the failures off. */
  readonly fails?: string;
}

const KUBELET_TIMEOUT_MS: Millis = 10_000;

/** Starts the metrics server. Its address on the simulated network is
 *  `ctx.name`. */
export function metricsServer(ctx: ServerContext): void {
  const server = new MetricsServer(ctx);
  ctx.network.listen(ctx.name, (message) =>
    server.serve(message as MetricsRequest | Overrides) as Process<Message>);
}

class MetricsServer {
  readonly #ctx: ServerContext;
  #pretence: Overrides = {};

  constructor(ctx: ServerContext) {
    this.#ctx = ctx;
  }

  *serve(
    request: MetricsRequest | Overrides,
  ): Process<List<Metrics> | Metrics | null> {
    if (!('metrics' in request)) {
      this.#pretence = { ...this.#pretence, ...request };
      return null;
    }
    const { fails } = this.#pretence;
    if (fails) throw new ApiError('InternalError', fails);
    const { metrics, name } = request;
    const items = metrics === 'nodes'
      ? yield* this.#nodes(request) : yield* this.#pods(request);
    if (name === undefined) return { metadata: {}, items } as never;
    const [only] = items;
    if (only !== undefined) return only;
    const key = request.namespace === undefined
      ? name : `${request.namespace}/${name}`;
    throw new ApiError('NotFound',
      `${metrics === 'nodes' ? 'node' : 'pod'}metrics.metrics.k8s.io "${key
      }" not found`);
  }

  *#nodes({ name, labelSelector }: MetricsRequest): Process<Metrics[]> {
    const nodes = yield* this.#ctx.client.nodes.list(
      labelSelector === undefined ? {} : { labelSelector });
    const asked = nodes.items.filter(({ metadata }) =>
      name === undefined || metadata.name === name);
    const stats = yield* this.#ask(asked.map(({ metadata }) => metadata.name));
    const moment = this.#moment();
    return asked.flatMap((node) => {
      const found = stats.get(node.metadata.name);
      return found === undefined ? [] : [nodeMetrics(node, found, moment)];
    });
  }

  *#pods(
    { namespace, name, labelSelector }: MetricsRequest,
  ): Process<Metrics[]> {
    const { items } = yield* this.#ctx.client.pods.list({
      ...(namespace !== undefined && { namespace }),
      ...(labelSelector !== undefined && { labelSelector }),
    });
    const running = items.filter(({ metadata, status }) =>
      status.phase === 'Running'
      && (name === undefined || metadata.name === name));
    const { load } = this.#pretence;
    if (load !== undefined) {
      const date = parseTime(this.#ctx.clock.microDate());
      return chosenUsage(running, load, date);
    }
    const moment = this.#moment();
    const stats = yield* this.#ask(running.flatMap(({ spec }) =>
      spec.nodeName ?? []));
    const byPod = new Map<Key, ContainerStats[]>();
    for (const each of [...stats.values()].flat()) {
      byPod.set(each.pod, [...byPod.get(each.pod) ?? [], each]);
    }
    return running.flatMap((pod: v1.Pod) =>
      measuredUsage(pod, byPod.get(keyOf(pod)) ?? [], moment) ?? []);
  }

  /** Fetches stats from the kubelets, skipping any that do not respond. */
  *#ask(
    nodes: readonly NodeName[],
  ): Process<ReadonlyMap<NodeName, readonly ContainerStats[]>> {
    const names = [...new Set(nodes)];
    const answers = yield* all(names.map((name) =>
      this.#ctx.network.call(`kubelet/${name}`, { stats: 'all' }, {
        timeoutMs: KUBELET_TIMEOUT_MS,
      }).catch((error) => {
        if (!isApiError(error)) throw error;
        return undefined;
      })));
    return new Map(names.flatMap((name, index) => {
      const stats = answers[index] as readonly ContainerStats[] | undefined;
      return stats === undefined ? [] : [[name, stats] as const];
    }));
  }

  /** Returns the end of the last complete measurement window. */
  #moment(): WindowEnd {
    const { clock } = this.#ctx;
    const now = clock.now();
    const end = now - now % CPU_WINDOW_MS;
    return { end, date: parseTime(clock.microDate()) - (now - end) };
  }
}
