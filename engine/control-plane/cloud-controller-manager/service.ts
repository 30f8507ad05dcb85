// The service controller. For each Service of type LoadBalancer, it asks the
// cloud provider to create a load balancer, to update the load balancer's
// nodes, and finally to delete it.
// Upstream: cloud-provider/controllers/service/controller.go. The writes,
// Events and delays match upstream's. Informers do not resync in this
// simulator, so a failed cleanup is retried only through the backoff.

import { all } from '../../kernel/call.ts';
import type { Call } from '../../kernel/call.ts';
import type { Process } from '../../kernel/process.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import { ApiError, isApiError, isNotFound }
  from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key, Millis } from '../../machinery/api/meta.ts';
import { nodes, services } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { doubled } from '../../machinery/base/backoff.ts';
import type { ReconcileResult } from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import type { Workqueue } from '../../machinery/workqueue/workqueue.ts';
import type { CloudContext } from './cloud-provider.ts';
import {
  FINALIZER, hasFinalizer, isIncluded, isTarget, needsCleanup, needsUpdate,
  wantsLoadBalancer,
} from './service-predicates.ts';

/** The default of upstream's --concurrent-service-syncs: one load balancer at a
 *  time. */
const WORKERS = 1;
const RETRY_MS: Millis = 5_000;
const RETRY_MAX_MS: Millis = 300_000;
const NO_NODES = 'There are no available nodes for LoadBalancer';

/** A Service as of its last sync, and the nodes last sent to its load balancer
 *  as [name, providerID] pairs. */
interface Known {
  readonly service: v1.Service;
  targets?: readonly (readonly [string, string | undefined])[];
}

export function serviceLbController(ctx: CloudContext): void {
  new ServiceController(ctx).start();
}

class ServiceController {
  readonly #ctx: CloudContext;
  readonly #services: Informer<v1.Service>;
  readonly #nodes: Informer<v1.Node>;
  readonly #queue: Workqueue;
  readonly #known = new Map<Key, Known>();
  readonly #failures = new Map<Key, number>();

  constructor(ctx: CloudContext) {
    this.#ctx = ctx;
    this.#services = ctx.informer(services);
    this.#nodes = ctx.informer(nodes);
    this.#queue = ctx.queue('service');
  }

  start(): void {
    this.#services.onAdd((service) => {
      if (!wantsLoadBalancer(service) && !needsCleanup(service)) return;
      this.#queue.add(keyOf(service));
    });
    this.#services.onUpdate((old, service) => {
      if (!needsUpdate(old, service) && !needsCleanup(service)) return;
      this.#queue.add(keyOf(service));
    });
    const nodeQueue = this.#ctx.queue('node');
    const see = (): void => nodeQueue.add('nodes');
    this.#nodes.onAdd(see);
    this.#nodes.onDelete(see);
    this.#nodes.onUpdate((old, node) => {
      if (isIncluded(old) !== isIncluded(node)
        || old.spec.providerID !== node.spec.providerID) see();
    });
    this.#ctx.reconcile(this.#queue, WORKERS, (key) => this.#work(key));
    this.#ctx.reconcile(nodeQueue, 1, () => this.#syncNodes());
  }

  /** Syncs a Service. Retries 5 s after a failure, and doubles the delay after
   *  each further one. */
  *#work(key: Key): Process<ReconcileResult | void> {
    yield* all([this.#services.synced, this.#nodes.synced]);
    try {
      yield* this.#sync(key);
      this.#failures.delete(key);
    } catch (error) {
      if (!isApiError(error)) throw error;
      const failures = this.#failures.get(key) ?? 0;
      this.#failures.set(key, failures + 1);
      return { requeueAfterMs: doubled(RETRY_MS, failures, RETRY_MAX_MS) };
    }
  }

  *#sync(key: Key): Process {
    const service = this.#services.get(key);
    const earlier = this.#known.get(key)?.service;
    if (earlier && earlier.metadata.uid !== service?.metadata.uid) {
      yield* this.#deleteForgotten(earlier);
      this.#known.delete(key);
    }
    if (service === undefined) return;
    const known: Known = { service };
    this.#known.set(key, known);
    try {
      const isKept = wantsLoadBalancer(service) && !needsCleanup(service);
      yield* isKept ? this.#ensure(known) : this.#cleanUp(service);
      if (!isKept) this.#known.delete(key);
    } catch (error) {
      if (isApiError(error)) {
        this.#warn(service, 'SyncLoadBalancerFailed',
          `Error syncing load balancer: ${error.message}`);
      }
      throw error;
    }
  }

  // #region ensure
  /** Creates or updates the load balancer. The finalizer is added first, so
   *  that no load balancer outlives its Service. */
  *#ensure(known: Known): Process {
    const { service } = known;
    const { cloud } = this.#ctx;
    this.#tell(service, 'EnsuringLoadBalancer', 'Ensuring load balancer');
    if (!hasFinalizer(service)) {
      yield* failing('add load balancer cleanup finalizer',
        this.#patch(service, { metadata: { finalizers: [FINALIZER] } }));
    }
    known.targets = this.#targets();
    const names = known.targets.map(([name]) => name);
    if (names.length === 0) {
      this.#warn(service, 'UnAvailableLoadBalancer', NO_NODES);
    }
    const status = yield* failing('ensure load balancer',
      cloud.ensureLoadBalancer(service, names));
    this.#tell(service, 'EnsuredLoadBalancer', 'Ensured load balancer');
    yield* this.#writeStatus(service, status);
  }
  // #endregion ensure

  *#cleanUp(service: v1.Service): Process {
    const { cloud } = this.#ctx;
    if (yield* failing('check if load balancer exists before cleanup',
      cloud.getLoadBalancer(service))) {
      yield* failing('delete load balancer', this.#delete(service));
    }
    if (hasFinalizer(service)) {
      yield* failing('remove load balancer cleanup finalizer', this.#patch(
        service,
        { metadata: { '$deleteFromPrimitiveList/finalizers': [FINALIZER] } }));
    }
    this.#tell(service, 'DeletedLoadBalancer', 'Deleted load balancer');
    yield* this.#writeStatus(service, {});
  }

  /** Deletes the load balancer of a Service that was removed before its cleanup
   *  ran. */
  *#deleteForgotten(service: v1.Service): Process {
    if (!wantsLoadBalancer(service)) return;
    try {
      yield* this.#delete(service);
    } catch (error) {
      if (isApiError(error)) {
        this.#warn(service, 'DeleteLoadBalancerFailed',
          `Error deleting load balancer: ${error.message}`);
      }
      throw error;
    }
    this.#tell(service, 'DeletedLoadBalancer', 'Deleted load balancer');
  }

  *#delete(service: v1.Service): Process {
    this.#tell(service, 'DeletingLoadBalancer', 'Deleting load balancer');
    yield* this.#ctx.cloud.ensureLoadBalancerDeleted(service);
  }

  *#writeStatus(service: v1.Service, status: v1.LoadBalancerStatus): Process {
    const { ingress = null } = status;
    if (isEqual(service.status.loadBalancer?.ingress ?? null, ingress)) return;
    try {
      yield* failing('update load balancer status',
        this.#patch(service, { status: { loadBalancer: { ingress } } }));
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }

  /** Patches a Service through the status subresource, even for finalizers, as
   *  upstream's PatchService does. */
  *#patch(service: v1.Service, strategic: object): Process {
    yield* this.#ctx.client.services.patch(keyOf(service), { strategic }, {
      subresource: 'status',
    });
  }

  *#syncNodes(): Process {
    for (const [key, known] of [...this.#known]) {
      const targets = this.#targets();
      const { service } = known;
      if (!wantsLoadBalancer(service) || isEqual(known.targets, targets)) {
        continue;
      }
      known.targets = targets;
      const isDone = yield* this.#update(service, targets.map(([n]) => n));
      if (!isDone) this.#queue.add(key);
    }
  }

  /** Updates a load balancer's nodes. Returns true on success, or if the load
   *  balancer does not exist. */
  *#update(service: v1.Service, names: readonly string[]): Process<boolean> {
    try {
      yield* this.#ctx.cloud.updateLoadBalancer(service, names);
    } catch (error) {
      if (!isApiError(error)) throw error;
      if (yield* this.#isSurelyAbsent(service)) return true;
      this.#warn(service, 'UpdateLoadBalancerFailed',
        `Error updating load balancer with new hosts [${names.join(' ')}] [node`
        + ` names limited, total number of nodes: ${names.length}], error: ${
          error.message}`);
      return false;
    }
    if (names.length === 0) {
      this.#warn(service, 'UnAvailableLoadBalancer', NO_NODES);
    } else {
      this.#tell(service, 'UpdatedLoadBalancer',
        'Updated load balancer with new hosts');
    }
    return true;
  }

  *#isSurelyAbsent(service: v1.Service): Process<boolean> {
    try {
      return !(yield* this.#ctx.cloud.getLoadBalancer(service));
    } catch (error) {
      if (!isApiError(error)) throw error;
      return false;
    }
  }

  #targets(): NonNullable<Known['targets']> {
    return this.#nodes.list().filter(isTarget)
      .map(({ metadata, spec }) => [metadata.name, spec.providerID]);
  }

  #tell(service: v1.Service, reason: string, message: string): void {
    this.#ctx.client.events.event(service, 'Normal', reason, message);
  }

  #warn(service: v1.Service, reason: string, message: string): void {
    this.#ctx.client.events.event(service, 'Warning', reason, message);
  }
}

/** Runs `step` and prefixes the message of any ApiError with "failed to
 *  <doing>". */
function* failing<T>(doing: string, step: Process<T> | Call<T>): Process<T> {
  try {
    return yield* step;
  } catch (error) {
    if (!isApiError(error)) throw error;
    throw new ApiError(error.reason, `failed to ${doing}: ${error.message}`);
  }
}
