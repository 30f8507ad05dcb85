// The ResourceQuota controller: recalculates each namespace's usage. The API
// server charges only for creates, so deletions and pre-existing objects are
// counted here.
// Upstream: pkg/controller/resourcequota. The writes match upstream's. In this
// simulator, the controller counts objects of every kind, and starts watching
// them only once a ResourceQuota exists.

import type { Process } from '../../../kernel/process.ts';
import { all } from '../../../kernel/call.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { ApiObject, Key, ResourceList }
  from '../../../machinery/api/meta.ts';
import { isFinished } from '../../../machinery/api/pods.ts';
import { events, eventsEvents, pods, resourcequotas }
  from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import { addUsage, isCounted, usageOf }
  from '../../../machinery/api/quota-usage.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';

const WORKERS = 5;
/** The interval between full recalculations, even if no change was observed. */
const RESYNC_MS = 300_000;

/** Creates the controller. `served` lists all resources that the API server
 *  serves. */
export function resourceQuotaController(
  served: readonly Resource[],
): Component {
  return (ctx) => new ResourceQuotaController(ctx, served).start();
}

class ResourceQuotaController {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #quotas;
  readonly #counted: readonly Resource[];
  readonly #informers = new Map<Resource, Informer<ApiObject>>();

  constructor(ctx: ComponentContext, served: readonly Resource[]) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('resourcequota_primary');
    this.#quotas = ctx.informer(resourcequotas);
    this.#counted = served.filter((each) => each.namespaced
      && each !== events && each !== eventsEvents && each !== resourcequotas);
  }

  start(): void {
    this.#quotas.onAdd((quota) => this.#queue.add(keyOf(quota)));
    this.#quotas.onUpdate((before, quota) => {
      if (!isEqual(before.spec, quota.spec)) this.#queue.add(keyOf(quota));
    });
    this.#ctx.reconcile(this.#queue, WORKERS, (key) => this.#reconcile(key));
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    if (this.#quotas.get(key) === undefined) return;
    this.#follow();
    yield* all([...this.#informers.values()].map(({ synced }) => synced));
    const quota = this.#quotas.get(key);
    if (quota === undefined) return;
    const { hard = {} } = quota.spec;
    const usage = this.#usage(quota);
    const used = Object.fromEntries(
      Object.keys(hard).map((name) => [name, usage[name] ?? '0']),
    );
    const status = { hard, used };
    if (!isEqual(status, quota.status)) {
      const client = this.#ctx.client.resource(resourcequotas);
      yield* client.updateStatus({ ...quota, status });
    }
    return { requeueAfterMs: RESYNC_MS };
  }

  #usage(quota: v1.ResourceQuota): ResourceList {
    const { namespace } = quota.metadata;
    const now = parseTime(this.#ctx.clock.date());
    let sum: ResourceList = {};
    for (const [resource, informer] of this.#informers) {
      for (const object of informer.list({ namespace })) {
        if (!isCounted(quota, resource, object)) continue;
        sum = addUsage(sum, usageOf(resource, object, now));
      }
    }
    return sum;
  }

  #follow(): void {
    if (this.#informers.size > 0) return;
    for (const resource of this.#counted) {
      const informer = this.#ctx.informer(resource);
      this.#informers.set(resource, informer);
      informer.onDelete((object) => this.#wake(object));
      if (resource !== pods) continue;
      informer.onUpdate((before, pod) => {
        const hasEnded = isFinished(pod as v1.Pod)
          && !isFinished(before as v1.Pod);
        if (hasEnded) this.#wake(pod);
      });
    }
  }

  #wake({ metadata: { namespace = '' } }: ApiObject): void {
    for (const quota of this.#quotas.list({ namespace })) {
      this.#queue.add(keyOf(quota));
    }
  }
}
