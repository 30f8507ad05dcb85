// The PVC and PersistentVolume protection controllers, which delay deletion
// until the object is no longer in use.
// Upstream: pkg/controller/volume/{pvcprotection,pvprotection}. The behavior
// matches upstream's, except that Pods are watched only once a PVC exists.

import type { Process } from '../../../kernel/process.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { ApiObject, Key } from '../../../machinery/api/meta.ts';
import { persistentvolumeclaims, persistentvolumes, pods }
  from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { claimsOf, PROTECTION }
  from '../../../machinery/volumes/claim-matching.ts';

export const volumeProtectionController: Component = (ctx) => {
  const volumes = ctx.informer(persistentvolumes);
  const queue = ctx.queue('pvprotection');
  volumes.onAdd((volume) => queue.add(keyOf(volume)));
  volumes.onUpdate((_, volume) => queue.add(keyOf(volume)));
  ctx.reconcile(queue, 1, function* (key) {
    const volume = volumes.get(key);
    if (!isHeld(volume, persistentvolumes)) return;
    if (volume.status.phase === 'Bound') return;
    yield* letGo(ctx, persistentvolumes, volume);
  });
};

export const claimProtectionController: Component = (ctx) => {
  new ClaimProtection(ctx).start();
};

class ClaimProtection {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #claims: Informer<v1.PersistentVolumeClaim>;
  /** The Pod informer, created when the first PVC appears. */
  #pods: Informer<v1.Pod> | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('pvcprotection');
    this.#claims = ctx.informer(persistentvolumeclaims);
  }

  start(): void {
    const enqueue = (claim: v1.PersistentVolumeClaim): void => {
      this.#pods ??= this.#watchPods();
      this.#queue.add(keyOf(claim));
    };
    this.#claims.onAdd(enqueue);
    this.#claims.onUpdate((_, claim) => enqueue(claim));
    this.#ctx.reconcile(this.#queue, 1, (key) => this.#reconcile(key));
  }

  #watchPods(): Informer<v1.Pod> {
    const informer = this.#ctx.informer(pods);
    informer.onDelete((pod) => {
      for (const name of claimsOf(pod)) {
        this.#queue.add(`${pod.metadata.namespace}/${name}`);
      }
    });
    return informer;
  }

  *#reconcile(key: Key): Process {
    const claim = this.#claims.get(key);
    if (!isHeld(claim, persistentvolumeclaims)) return;
    yield* this.#pods!.synced;
    if (this.#isUsed(claim)) return;
    yield* letGo(this.#ctx, persistentvolumeclaims, claim);
  }

  /** Whether a Pod uses the PVC. Unscheduled Pods do not count, because no
   *  kubelet will start them now. */
  #isUsed({ metadata: { namespace = '', name } }: ApiObject): boolean {
    return this.#pods!.list({ namespace }).some((pod) =>
      Boolean(pod.spec.nodeName) && claimsOf(pod).includes(name));
  }
}

/** Whether the object is being deleted and still has the protection
 *  finalizer. */
function isHeld<T extends ApiObject>(
  object: T | undefined,
  { resource }: Resource,
): object is T {
  const { deletionTimestamp, finalizers = [] } = object?.metadata ?? {};
  return Boolean(deletionTimestamp)
    && finalizers.includes(PROTECTION[resource]!);
}

function* letGo<T extends ApiObject>(
  ctx: ComponentContext,
  resource: Resource<T>,
  object: T,
): Process {
  const { finalizers = [] } = object.metadata;
  const others = finalizers.filter((each) =>
    each !== PROTECTION[resource.resource]);
  yield* ctx.client.resource(resource).update({
    ...object, metadata: { ...object.metadata, finalizers: others },
  });
}
