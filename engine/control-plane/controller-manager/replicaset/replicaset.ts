// ReplicaSets: exactly so many Pods of a template.
// Upstream: pkg/controller/replicaset/replica_set.go. Same. It looks after
// ReplicationControllers, too, if ../replication/replication.ts starts it.

import type { Process } from '../../../kernel/process.ts';
import type { Component, ComponentContext, Reconcile, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import { defined } from '../../../machinery/api/defined.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import type { ApiError } from '../../../machinery/api/errors.ts';
import { isApiError, isNotFound } from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import { controllerOf, ownerReferenceTo }
  from '../../../machinery/api/owners.ts';
import { isActive, isTerminating } from '../../../machinery/api/pods.ts';
import { pods, replicasets } from '../../../machinery/api/resource.ts';
import { matches } from '../../../machinery/api/selectors.ts';
import { parseTime } from '../../../machinery/api/time.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { Expectations } from '../expectations.ts';
import { PodControl, podFrom } from '../pod-control.ts';
import { areSameLabels } from '../same-labels.ts';
import { OwnedPods } from './owned-pods.ts';
import type { Family } from './owned-pods.ts';
import { inOrderOfDeletion } from './pod-ranking.ts';
import {
  countedStatus, untilAvailable, updateReplicaSetStatus, withFailure,
} from './status.ts';

/** Creates or deletes of one pass. */
const BURST = 500;
const WORKERS = 5;

export const replicaSetController: Component = (ctx) => {
  new ReplicaSetController(ctx).start();
};

export class ReplicaSetController {
  readonly #ctx: ComponentContext;
  readonly #kind: string;
  readonly #queue;
  readonly #sets;
  readonly #owned = new OwnedPods();
  readonly #expectations: Expectations;
  readonly #pods: PodControl;

  constructor(
    ctx: ComponentContext,
    kind = 'ReplicaSet',
    queue = 'replicaset',
  ) {
    this.#ctx = ctx;
    this.#kind = kind;
    this.#queue = ctx.queue(queue);
    this.#sets = ctx.informer(replicasets);
    this.#expectations = new Expectations(ctx.clock);
    this.#pods = new PodControl(ctx.client, this.#expectations);
  }

  /** `reconcile` may be somebody else's, in the place of its own. */
  start(reconcile: Reconcile = (key) => this.#reconcile(key)): void {
    this.#sets.onAdd((set) => this.#wake(set));
    this.#sets.onUpdate((before, set) => {
      // Informers tell of a set that was made again in a gap by one update.
      if (before.metadata.uid !== set.metadata.uid) {
        this.#expectations.forget(keyOf(set));
      }
      if (!areSameLabels(before.spec.selector.matchLabels,
        set.spec.selector.matchLabels)) {
        this.#owned.of(set.metadata.uid).recheck();
      }
      this.#wake(set);
    });
    this.#sets.onDelete((set) => {
      this.#expectations.forget(keyOf(set));
      this.#wake(set);
    });
    const informer = this.#ctx.informer(pods);
    informer.onAdd((pod) => this.#podAdded(pod));
    informer.onUpdate((before, pod) => this.#podUpdated(before, pod));
    informer.onDelete((pod) => this.#podDeleted(pod));
    this.#ctx.reconcile(this.#queue, WORKERS, reconcile);
  }

  #podAdded(pod: v1.Pod): void {
    this.#owned.add(pod);
    // Seen for the first time in its last hour, as after a restart.
    if (isTerminating(pod)) {
      this.#noteGone(pod);
      return;
    }
    const owner = this.#ownerOf(pod);
    if (owner !== undefined) {
      this.#expectations.creationObserved(keyOf(owner));
      this.#queue.add(keyOf(owner));
    } else this.#wakeMatching(pod);
  }

  #podUpdated(before: v1.Pod, pod: v1.Pod): void {
    if (!this.#owned.update(before, pod)) return;
    if (isTerminating(pod) && !isTerminating(before)) this.#noteGone(pod);
    const { ownerReferences } = pod.metadata;
    if (before.metadata.ownerReferences !== ownerReferences
      && controllerOf(before)?.uid !== controllerOf(pod)?.uid) {
      this.#wake(this.#ownerOf(before));
    }
    const owner = this.#ownerOf(pod);
    if (owner === undefined) return this.#wakeMatching(pod);
    this.#wake(owner);
  }

  #podDeleted(pod: v1.Pod): void {
    this.#owned.remove(pod);
    this.#noteGone(pod);
  }

  #noteGone(pod: v1.Pod): void {
    const owner = this.#ownerOf(pod);
    if (owner === undefined) return;
    this.#expectations.deletionObserved(keyOf(owner), keyOf(pod));
    this.#wake(owner);
  }

  #wake(set: appsv1.ReplicaSet | undefined): void {
    if (set !== undefined) this.#queue.add(keyOf(set));
  }

  /** A Pod that is nobody's may become somebody's. */
  #wakeMatching(pod: v1.Pod): void {
    if (controllerOf(pod) !== undefined) return;
    const { namespace } = pod.metadata;
    for (const set of this.#sets.list({ namespace: namespace ?? '' })) {
      if (matches(set.spec.selector, pod)) this.#wake(set);
    }
  }

  #ownerOf(pod: v1.Pod): appsv1.ReplicaSet | undefined {
    const owner = controllerOf(pod);
    if (owner?.kind !== this.#kind) return undefined;
    const key = `${pod.metadata.namespace}/${owner.name}`;
    const set = this.#sets.get(key);
    return set?.metadata.uid === owner.uid ? set : undefined;
  }

  // #region reconcile
  *#reconcile(key: Key): Process<ReconcileResult | void> {
    const set = this.#sets.get(key);
    if (set === undefined) return;
    const family = this.#owned.of(set.metadata.uid);
    family.isSettled = false;
    const areMet = this.#expectations.areMet(key);
    const adopted = yield* this.#claim(set, family);
    // What it is now, before this pass changes it: so says the status.
    const active = family.active + adopted.length;
    const surplus = active - (set.spec.replicas ?? 1);
    const now = this.#ctx.clock.date();
    const counted = countedStatus(set, active, family, now);
    const error = surplus !== 0 && areMet && !isTerminating(set)
      ? yield* this.#scale(set, surplus, family, adopted) : undefined;
    const status = withFailure(counted, error,
      surplus < 0 ? 'FailedCreate' : 'FailedDelete', now);
    if (!isEqual(set.status, status)) {
      yield* updateReplicaSetStatus(this.#ctx.client, set, defined(status));
    } else if (surplus === 0 && !set.spec.minReadySeconds) {
      family.isSettled = true;
    }
    if (error !== undefined) throw error;
    return untilAvailable(family.pods, set.spec.minReadySeconds,
      this.#ctx.clock.microDate());
  }
  // #endregion reconcile

  /** Takes in what matches and is nobody's, lets go what no longer does.
   *  Returns what it took in and the cache does not know of yet. */
  *#claim(
    set: appsv1.ReplicaSet,
    family: Family,
  ): Process<readonly v1.Pod[]> {
    if (isTerminating(set)) return [];
    for (const pod of family.takeUnchecked()) {
      if (!matches(set.spec.selector, pod)) yield* this.#release(set, pod);
    }
    const orphans = this.#owned.orphans(set.metadata.namespace).filter((pod) =>
      isActive(pod) && matches(set.spec.selector, pod));
    if (orphans.length === 0) return orphans;
    yield* this.#recheck(set);
    const adopted: v1.Pod[] = [];
    for (const pod of orphans) {
      if (yield* this.#adopt(set, pod)) adopted.push(pod);
    }
    return adopted.filter((pod) => !family.has(pod));
  }

  /** A set that is gone, or another one by its name, must not take in what
   *  somebody let go: the server is asked, because the cache may be old. */
  *#recheck(set: appsv1.ReplicaSet): Process {
    const fresh = yield* this.#ctx.client.replicaSets.get(keyOf(set));
    if (fresh.metadata.uid !== set.metadata.uid || isTerminating(fresh)) {
      throw new Error(`${keyOf(set)} can take in no Pods any more`);
    }
  }

  *#adopt(set: appsv1.ReplicaSet, pod: v1.Pod): Process<boolean> {
    const { uid } = pod.metadata;
    const ownerReferences = [ownerReferenceTo(set)];
    return yield* this.#patchOwners(pod, { uid, ownerReferences });
  }

  *#release(set: appsv1.ReplicaSet, pod: v1.Pod): Process<boolean> {
    const { uid } = pod.metadata;
    const ownerReferences = [{ $patch: 'delete', uid: set.metadata.uid }];
    return yield* this.#patchOwners(pod, { uid, ownerReferences });
  }

  *#patchOwners(pod: v1.Pod, metadata: object): Process<boolean> {
    try {
      yield* this.#ctx.client.pods.patch(
        keyOf(pod), { strategic: { metadata } },
      );
      return true;
    } catch (error) {
      // Gone, or another Pod by the same name: nothing to take in.
      if (isNotFound(error)) return false;
      throw error;
    }
  }

  /** Gives the first refusal, if there was one. */
  *#scale(
    set: appsv1.ReplicaSet,
    surplus: number,
    family: Family,
    adopted: readonly v1.Pod[],
  ): Process<ApiError | undefined> {
    try {
      if (surplus < 0) {
        const body = podFrom(set, set.spec.template);
        yield* this.#pods.create(set, Math.min(-surplus, BURST), () => body);
      } else {
        const active = [...family.pods.filter(isActive), ...adopted];
        yield* this.#deletePods(set, active, Math.min(surplus, BURST));
      }
      return undefined;
    } catch (error) {
      if (isApiError(error)) return error;
      throw error;
    }
  }

  *#deletePods(
    set: appsv1.ReplicaSet,
    active: readonly v1.Pod[],
    count: number,
  ): Process {
    const related = this.#siblings(set).flatMap(({ metadata: { uid } }) =>
      (uid === set.metadata.uid ? active
        : this.#owned.of(uid).pods.filter(isActive)));
    const crowd = new Map<string, number>();
    for (const { spec: { nodeName = '' } } of related) {
      crowd.set(nodeName, (crowd.get(nodeName) ?? 0) + 1);
    }
    const now = parseTime(this.#ctx.clock.microDate());
    yield* this.#pods.delete(set,
      inOrderOfDeletion(active, crowd, now).slice(0, count));
  }

  /** The sets that the same Deployment has, this one among them. For a set that
   *  nobody owns, neighbours do not count. */
  #siblings(set: appsv1.ReplicaSet): readonly appsv1.ReplicaSet[] {
    const owner = controllerOf(set);
    if (owner === undefined) return [];
    const { namespace = '' } = set.metadata;
    return this.#sets.list({ namespace }).filter((other) =>
      controllerOf(other)?.uid === owner.uid);
  }
}
