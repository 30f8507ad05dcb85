// The StatefulSet controller: creates, updates and deletes Pods with stable
// names, in order.
// Upstream: pkg/controller/statefulset/stateful_set_control.go. The writes and
// Events match upstream's. In this simulator, Pods are watched only once a
// StatefulSet exists, and none are adopted.

import type { Call } from '../../../kernel/call.ts';
import { all } from '../../../kernel/call.ts';
import type { Process } from '../../../kernel/process.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { isPodReady } from '../../../machinery/api/conditions.ts';
import { defined } from '../../../machinery/api/defined.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { ApiError, isAlreadyExists, isNotFound }
  from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import { isFinished, isTerminating } from '../../../machinery/api/pods.ts';
import { statefulsets } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { PodsByOwner } from '../pods-by-owner.ts';
import { isAvailable, untilAvailable } from '../replicaset/status.ts';
import { POD_HASH, Revisions } from '../revisions.ts';
import { Claims } from './claims.ts';
import { isInRange, ordinalOf, podFor, rangeOf } from './pods.ts';

const WORKERS = 5;
/** The maximum number of Pods that one sync creates. */
const BURST = 500;

export const statefulSetController: Component = (ctx) => {
  new StatefulSetController(ctx).start();
};

type Revision = appsv1.ControllerRevision;

/** The state of one sync of one StatefulSet. */
interface Pass {
  readonly set: appsv1.StatefulSet;
  /** `current` is the revision of the Pods that are not updated yet. `update`
   *  is the revision of the latest template. */
  readonly current: Revision;
  readonly update: Revision;
  readonly pods: ReadonlyMap<number, v1.Pod>;
  readonly isOrdered: boolean;
}

class StatefulSetController {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #sets: Informer<appsv1.StatefulSet>;
  readonly #claims: Claims;
  /** The Pod index, created when the first StatefulSet appears. */
  #pods: PodsByOwner | undefined;
  #revisions: Revisions | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('statefulset');
    this.#sets = ctx.informer(statefulsets);
    this.#claims = new Claims(ctx);
  }

  start(): void {
    const wake = (set: Key): void => this.#queue.add(set);
    this.#sets.onAdd((set) => {
      this.#pods ??= new PodsByOwner(this.#ctx, 'StatefulSet', {
        added: wake, updated: wake, deleted: wake,
      });
      this.#revisions ??= new Revisions(this.#ctx,
        'controller.kubernetes.io/hash');
      wake(keyOf(set));
    });
    this.#sets.onUpdate((_, set) => wake(keyOf(set)));
    this.#ctx.reconcile(this.#queue, WORKERS, (key) => this.#reconcile(key));
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    const set = this.#sets.get(key);
    if (set === undefined) return;
    yield* this.#pods!.synced();
    yield* this.#claims.synced(set);
    const revisions = this.#revisions!;
    const update = yield* revisions.latest(set);
    const current = revisions.of(set).find(({ metadata }) =>
      metadata.name === set.status.currentRevision) ?? update;
    const pods = new Map(this.#pods!.of(set).map((pod) =>
      [ordinalOf(pod), pod]));
    const isOrdered = set.spec.podManagementPolicy !== 'Parallel';
    const pass = { set, current, update, pods, isOrdered };
    const before = this.#statusOf(pass);
    const renewed = isTerminating(set) ? 0 : yield* this.#act(pass);
    yield* this.#write(set, {
      ...before,
      currentReplicas: (before.currentReplicas ?? 0) - renewed || undefined,
    } as appsv1.StatefulSetStatus);
    const live = [...pods.values()].map(({ metadata: { labels } }) =>
      String(labels?.[POD_HASH]));
    yield* revisions.truncate(set, new Set([...live, current.metadata.name]));
    return untilAvailable([...pods.values()], set.spec.minReadySeconds,
      this.#ctx.clock.microDate());
  }

  #isAvailable({ spec }: appsv1.StatefulSet, pod: v1.Pod): boolean {
    return isAvailable(pod, spec.minReadySeconds ?? 0, this.#ctx.clock.date());
  }

  /** Creates missing Pods, then deletes surplus Pods, then rolls out updates.
   *  With OrderedReady, each Pod waits for the previous one. Returns how many
   *  Pods were deleted for the update. */
  *#act(pass: Pass): Process<number> {
    const { set, pods, isOrdered } = pass;
    const [start, end] = rangeOf(set);
    const missing: number[] = [];
    // #region order
    for (let i = start; i < end && missing.length < BURST; i += 1) {
      const pod = pods.get(i);
      if (pod === undefined) missing.push(i);
      else if (isFinished(pod) && !isTerminating(pod)) {
        yield* this.#delete(set, pod);
      } else if (yield* this.#isSettled(pass, pod)) continue;
      if (isOrdered) {
        yield* this.#create(pass, missing);
        return 0;
      }
    }
    // #endregion order
    yield* this.#create(pass, missing);
    const surplus = [...pods].filter(([, pod]) => !isInRange(set, pod))
      .sort(([a], [b]) => b - a).map(([, pod]) => pod);
    for (const pod of surplus) yield* this.#claims.keepOwners(set, pod);
    for (const pod of surplus) {
      if (!isTerminating(pod)) yield* this.#delete(set, pod);
      if (isOrdered) return 0;
    }
    return missing.length > 0 ? 0 : yield* this.#renew(pass);
  }

  /** Reconciles a Pod's PVCs, and returns whether the sync may move on to the
   *  next ordinal. */
  *#isSettled({ set, isOrdered }: Pass, pod: v1.Pod): Process<boolean> {
    const { name } = pod.metadata;
    if (pod.status.phase === 'Pending') yield* this.#claims.provide(set, name);
    if (isOrdered && !this.#isWell(set, pod)) return false;
    if (yield* this.#claims.keepOwners(set, pod)) {
      this.#ctx.client.events.event(set, 'Normal', 'SuccessfulUpdate',
        `Update Pod ${name} in StatefulSet ${set.metadata.name} successful`);
    }
    return true;
  }

  #isWell(set: appsv1.StatefulSet, pod: v1.Pod): boolean {
    return !isTerminating(pod) && this.#isAvailable(set, pod);
  }

  /** Rolling update: deletes the outdated Pod with the highest ordinal, once
   *  all Pods above it are available. */
  *#renew({ set, update, pods }: Pass): Process<number> {
    const { type, rollingUpdate: { partition = 0 } = {} }
      = set.spec.updateStrategy ?? {};
    if (type === 'OnDelete') return 0;
    const [start, end] = rangeOf(set);
    for (let i = end - 1; i >= start + partition; i -= 1) {
      const pod = pods.get(i);
      if (pod === undefined) return 0;
      const isOld = pod.metadata.labels?.[POD_HASH] !== update.metadata.name;
      if (isOld && !isTerminating(pod)) {
        yield* this.#delete(set, pod);
        return 1;
      }
      if (!this.#isWell(set, pod)) return 0;
    }
    return 0;
  }

  *#create(pass: Pass, ordinals: readonly number[]): Process {
    const { set } = pass;
    const nameOf = (ordinal: number): string =>
      `${set.metadata.name}-${ordinal}`;
    const ready = ordinals.filter((ordinal) =>
      !this.#claims.isStale(set, nameOf(ordinal)));
    for (const ordinal of ready) {
      yield* this.#claims.provide(set, nameOf(ordinal));
    }
    yield* all(ready.map((ordinal) => this.#createPod(pass, ordinal)));
    if (ready.length < ordinals.length) {
      throw new ApiError('Conflict', 'a claim is about to go with its Pod');
    }
  }

  #createPod({ set, current, update }: Pass, ordinal: number): Call<void> {
    const { spec: { updateStrategy }, metadata } = set;
    const { partition = 0 } = updateStrategy?.rollingUpdate ?? {};
    const isKept = updateStrategy?.type !== 'OnDelete'
      && ordinal < rangeOf(set)[0] + partition;
    const { pods, events } = this.#ctx.client;
    const name = `${metadata.name}-${ordinal}`;
    const told = (result: string) =>
      `Create Pod ${name} in StatefulSet ${metadata.name} ${result}`;
    return pods.create(podFor(set, ordinal, isKept ? current : update))
      .then(() => events.event(set, 'Normal', 'SuccessfulCreate',
        told('successful')), (error: Error) => {
        // An earlier sync created the Pod, and the informer has not seen it
        // yet.
        if (isAlreadyExists(error)) return;
        events.event(set, 'Warning', 'FailedCreate',
          told(`failed error: ${error.message}`));
        throw error;
      }) as Call<void>;
  }

  *#delete(set: appsv1.StatefulSet, pod: v1.Pod): Process {
    const { client } = this.#ctx;
    try {
      yield* client.pods.delete(keyOf(pod));
    } catch (error) {
      if (isNotFound(error)) return;
      throw error;
    }
    client.events.event(set, 'Normal', 'SuccessfulDelete', `Delete Pod ${
      pod.metadata.name} in StatefulSet ${set.metadata.name} successful`);
  }

  // ---- the status ----

  #statusOf({ set, current, update, pods }: Pass): appsv1.StatefulSetStatus {
    const present = [...pods.values()];
    const count = (test: (pod: v1.Pod) => boolean) =>
      present.filter(test).length;
    const isOf = ({ metadata: { name } }: Revision) => (pod: v1.Pod) =>
      !isTerminating(pod) && pod.metadata.labels?.[POD_HASH] === name;
    const ready = count(isPodReady);
    const updated = count(isOf(update));
    const { replicas = 1, updateStrategy } = set.spec;
    const isRenewed = updateStrategy?.type !== 'OnDelete' && update !== current
      && [updated, ready, present.length].every((each) => each === replicas);
    return {
      ...set.status,
      observedGeneration: set.metadata.generation,
      replicas: present.length,
      readyReplicas: ready || undefined,
      currentReplicas: isRenewed ? updated : count(isOf(current)) || undefined,
      updatedReplicas: updated || undefined,
      currentRevision: (isRenewed ? update : current).metadata.name,
      updateRevision: update.metadata.name,
      collisionCount: 0,
      availableReplicas: count((pod) => this.#isAvailable(set, pod)),
    } as appsv1.StatefulSetStatus;
  }

  *#write(
    set: appsv1.StatefulSet,
    next: appsv1.StatefulSetStatus,
  ): Process {
    const status = defined(next) as appsv1.StatefulSetStatus;
    if (isEqual(status, set.status)) return;
    const client = this.#ctx.client.resource(statefulsets);
    yield* client.updateStatus({ ...set, status });
  }
}
