// The DaemonSet controller: runs one Pod on each eligible node and updates them
// node by node.
// Upstream: pkg/controller/daemon/{daemon_controller,update}.go. The writes and
// Events match upstream's. In this simulator, Pods are watched only once a
// DaemonSet exists, and orphaned Pods are not adopted.

import type { Process } from '../../../kernel/process.ts';
import type { Millis } from '../../../kernel/time.ts';
import type * as appsv1 from '../../../machinery/api/appsv1.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import { isFinished, isTerminating } from '../../../machinery/api/pods.ts';
import { daemonsets, nodes } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext, ReconcileResult }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { Expectations } from '../expectations.ts';
import { PodControl, podFrom } from '../pod-control.ts';
import { PodsByOwner } from '../pods-by-owner.ts';
import { isAvailable, untilAvailable } from '../replicaset/status.ts';
import { POD_HASH, Revisions } from '../revisions.ts';
import { forNode, nodeNameOf, placeOn } from './placement.ts';
import { allowsSurge, boundsOf, excessOf, renewalPlan }
  from './rolling-update.ts';
import { statusOf } from './status.ts';

const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';
const WORKERS = 2;
const BURST = 250;
/** The initial backoff for replacing failed Pods on a node. The first failed
 *  Pod is replaced immediately, and the delay doubles with each later
 *  failure. */
const FAILED_MS: Millis = 1_000;
const FAILED_MS_MAX: Millis = 15 * 60_000;

export const daemonSetController: Component = (ctx) => {
  new DaemonSetController(ctx).start();
};

type PodsByNode = ReadonlyMap<string, readonly v1.Pod[]>;

/** When a failed Pod was last replaced, and the backoff before the next
 *  replacement. */
interface Failure {
  readonly at: Millis;
  readonly wait: Millis;
  /** The DaemonSet's generation. A new generation resets the backoff. */
  readonly generation: number;
}

class DaemonSetController {
  readonly #ctx: ComponentContext;
  readonly #queue;
  readonly #sets: Informer<appsv1.DaemonSet>;
  readonly #nodes: Informer<v1.Node>;
  readonly #expectations: Expectations;
  readonly #control: PodControl;
  /** The latest failure, by DaemonSet key and then by node name. */
  readonly #failures = new Map<Key, Map<string, Failure>>();
  /** The Pod index, created when the first DaemonSet appears. */
  #pods: PodsByOwner | undefined;
  #revisions: Revisions | undefined;

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#queue = ctx.queue('daemonset');
    this.#sets = ctx.informer(daemonsets);
    this.#nodes = ctx.informer(nodes);
    this.#expectations = new Expectations(ctx.clock);
    this.#control = new PodControl(ctx.client, this.#expectations);
  }

  start(): void {
    this.#sets.onAdd((set) => {
      this.#pods ??= this.#watchPods();
      this.#revisions ??= new Revisions(this.#ctx, POD_HASH);
      this.#queue.add(keyOf(set));
    });
    this.#sets.onUpdate((_, set) => this.#queue.add(keyOf(set)));
    this.#sets.onDelete((set) => {
      this.#expectations.forget(keyOf(set));
      this.#failures.delete(keyOf(set));
    });
    const wakeAll = (): void => {
      for (const set of this.#sets.list()) this.#queue.add(keyOf(set));
    };
    this.#nodes.onAdd(wakeAll);
    this.#nodes.onUpdate((before, node) => {
      if (before.metadata.labels === node.metadata.labels
        && before.spec === node.spec) return;
      wakeAll();
    });
    this.#ctx.reconcile(this.#queue, WORKERS, (key) => this.#reconcile(key));
  }

  #watchPods(): PodsByOwner {
    const wake = (set: Key): void => this.#queue.add(set);
    return new PodsByOwner(this.#ctx, 'DaemonSet', {
      added: (set) => {
        this.#expectations.creationObserved(set);
        wake(set);
      },
      updated: wake,
      deleted: (set, pod) => {
        this.#expectations.deletionObserved(set, keyOf(pod));
        wake(set);
      },
    });
  }

  *#reconcile(key: Key): Process<ReconcileResult | void> {
    const set = this.#sets.get(key);
    if (set === undefined || isTerminating(set)) return;
    yield* this.#pods!.synced();
    if (yield* this.#pods!.release(set)) return;
    const revision = yield* this.#revisions!.latest(set);
    const hash = this.#revisions!.hashOf(revision);
    let wait = 0;
    if (this.#expectations.areMet(key)) {
      wait = yield* this.#fill(set, hash);
      const { type } = set.spec.updateStrategy ?? {};
      if (type === 'RollingUpdate' && this.#expectations.areMet(key)) {
        yield* this.#renew(set, hash);
      }
      const live = this.#pods!.of(set).map(({ metadata: { labels } }) =>
        `${set.metadata.name}-${labels?.[POD_HASH]}`);
      yield* this.#revisions!.truncate(set, new Set(live));
    }
    yield* this.#report(set, hash);
    return wait > 0 ? { requeueAfterMs: wait }
      : untilAvailable(this.#pods!.of(set), set.spec.minReadySeconds,
        this.#ctx.clock.microDate());
  }

  #byNode(set: appsv1.DaemonSet): PodsByNode {
    const groups = new Map<string, v1.Pod[]>();
    for (const pod of this.#pods!.of(set)) {
      const name = nodeNameOf(pod);
      const group = groups.get(name);
      if (group === undefined) groups.set(name, [pod]);
      else group.push(pod);
    }
    return groups;
  }

  /** Creates missing Pods and deletes those that should not run. Returns the
   *  longest remaining backoff of a failed Pod. */
  *#fill(set: appsv1.DaemonSet, hash: string): Process<Millis> {
    const byNode = this.#byNode(set);
    const hasSurge = allowsSurge(set);
    const empty: string[] = [];
    const leaving: v1.Pod[] = [];
    let wait = 0;
    for (const node of this.#nodes.list()) {
      const { name } = node.metadata;
      const present = byNode.get(name) ?? [];
      const { mayCome, mayStay } = placeOn(set, node);
      const left = present.filter((pod) => !isTerminating(pod));
      if (!mayStay) {
        leaving.push(...left);
        continue;
      }
      const ended = left.filter(isFinished);
      const running = left.filter((pod) => !isFinished(pod)).sort(byAge);
      for (const pod of ended) {
        const rest = this.#failed(set, pod);
        if (rest === 0) leaving.push(pod);
        wait = Math.max(wait, rest);
      }
      const isEmpty = hasSurge ? running.length === 0 : present.length === 0;
      if (mayCome && isEmpty) empty.push(name);
      leaving.push(...excessOf(running, hash, hasSurge, (pod) =>
        this.#isAvailable(set, pod)));
    }
    yield* this.#change(set, hash, empty.slice(0, BURST), leaving);
    return wait;
  }

  /** Returns the remaining backoff of a finished Pod, or 0 if it may be
   *  replaced now. */
  #failed(set: appsv1.DaemonSet, pod: v1.Pod): Millis {
    const node = nodeNameOf(pod);
    const where = `daemon pod ${keyOf(pod)} on node ${node}, will try to`;
    const { events } = this.#ctx.client;
    if (pod.status.phase === 'Succeeded') {
      events.event(set, 'Normal', 'SucceededDaemonPod',
        `Found succeeded ${where} delete it`);
      return 0;
    }
    const { observedGeneration: generation = 0 } = set.status;
    const failures = this.#failures.get(keyOf(set)) ?? new Map();
    this.#failures.set(keyOf(set), failures);
    const now = this.#ctx.clock.now();
    const last: Failure | undefined = failures.get(node);
    const isKnown = last !== undefined && last.generation === generation
      && now - last.at <= 2 * FAILED_MS_MAX;
    if (isKnown && now < last.at + last.wait) return last.at + last.wait - now;
    const wait = isKnown ? Math.min(2 * last.wait, FAILED_MS_MAX) : FAILED_MS;
    failures.set(node, { at: now, wait, generation });
    events.event(set, 'Warning', 'FailedDaemonPod',
      `Found failed ${where} kill it`);
    return 0;
  }

  *#change(
    set: appsv1.DaemonSet,
    hash: string,
    empty: readonly string[],
    leaving: readonly v1.Pod[],
  ): Process {
    if (empty.length > 0) {
      const generation = set.metadata.annotations?.[TEMPLATE_GENERATION] ?? '1';
      const { metadata } = set.spec.template;
      const plain = podFrom(set, {
        ...set.spec.template,
        metadata: {
          ...metadata,
          labels: {
            ...metadata.labels, [POD_HASH]: hash,
            'pod-template-generation': generation,
          },
        },
      });
      yield* this.#control.create(set, empty.length, (i) =>
        forNode(plain, empty[i]!));
    }
    if (leaving.length > 0) yield* this.#control.delete(set, leaving);
  }

  *#renew(set: appsv1.DaemonSet, hash: string): Process {
    const byNode = this.#byNode(set);
    const places = this.#nodes.list().map((node) => {
      const pods = byNode.get(node.metadata.name) ?? [];
      const isWanted = placeOn(set, node).mayCome;
      return { node: node.metadata.name, isWanted, pods };
    }).filter(({ isWanted, pods }) => isWanted || pods.length > 0);
    const count = places.filter(({ isWanted }) => isWanted).length;
    const { leaving, coming } = renewalPlan(boundsOf(set, count), places, hash,
      (pod) => this.#isAvailable(set, pod));
    yield* this.#change(set, hash, coming.slice(0, BURST), leaving);
  }

  #isAvailable({ spec }: appsv1.DaemonSet, pod: v1.Pod): boolean {
    return isAvailable(pod, spec.minReadySeconds ?? 0, this.#ctx.clock.date());
  }

  *#report(set: appsv1.DaemonSet, hash: string): Process {
    const byNode = this.#byNode(set);
    const places = this.#nodes.list().map((node) => {
      const [oldest] = (byNode.get(node.metadata.name) ?? [])
        .toSorted(byAge);
      return {
        isWanted: placeOn(set, node).mayCome, pod: oldest,
        isAvailable: oldest !== undefined && this.#isAvailable(set, oldest),
        isFresh: oldest?.metadata.labels?.[POD_HASH] === hash,
      };
    });
    const status = statusOf(set, places);
    if (isEqual(status, set.status)) return;
    const client = this.#ctx.client.resource(daemonsets);
    yield* client.updateStatus({ ...set, status });
  }
}

function byAge({ metadata: a }: v1.Pod, { metadata: b }: v1.Pod): number {
  if (a.creationTimestamp === b.creationTimestamp) {
    return a.name < b.name ? -1 : 1;
  }
  return a.creationTimestamp < b.creationTimestamp ? -1 : 1;
}
