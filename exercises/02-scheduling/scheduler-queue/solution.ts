// Stage three of the scheduler: the loop. It takes pending Pods in order, calls
// `filter` and `scores`, binds without waiting for the response, and wakes up
// when the cluster changes.
// Real thing: pkg/scheduler, with three queues in backend/queue. This version
// keeps no queue of Pods. It searches the cache for Pods without a node.

import type { Clock, ComponentContext, Millis, NodeName, v1 } from '#engine';
import { isFinished, keyOf, nodes, parseTime, pods } from '#engine';
import { bestOf, tellPlaced, tellRefused } from './contract.ts';
import type { NodeInfo } from './contract.ts';
import { filter, scores } from '../scheduler-score/solution.ts';

// ---- stage three: the loop ----

const NO_NODE = '';
const SYNC = 'look';

export async function run(ctx: ComponentContext): Promise<void> {
  const allNodes = ctx.informer(nodes);
  const allPods = ctx.informer(pods);
  const podsOn = allPods.indexBy(({ spec }) => spec.nodeName ?? NO_NODE);
  const wakeups = ctx.queue('scheduling');
  const waits = new Waits(ctx.clock, () => wakeups.add(SYNC));
  /** Pods assigned to a node that the informer does not show yet, by UID. */
  const booked = new Map<string, { pod: v1.Pod; nodeName: NodeName }>();

  // #region wake
  allNodes.onAdd(() => waits.end());
  allNodes.onUpdate(() => waits.end());
  allNodes.onDelete(() => waits.end());
  allPods.onAdd(() => wakeups.add(SYNC));
  allPods.onUpdate((before, pod) => {
    const { uid, generation } = before.metadata;
    // A Pod that was deleted and recreated can arrive as a single update.
    const isOther = uid !== pod.metadata.uid;
    if (isOther || pod.spec.nodeName !== undefined) booked.delete(uid);
    if (isOther || generation !== pod.metadata.generation) waits.forget(uid);
    if (isOther || isFinished(before) !== isFinished(pod)) waits.end();
    wakeups.add(SYNC);
  });
  allPods.onDelete(({ metadata: { uid } }) => {
    booked.delete(uid);
    waits.forget(uid);
    waits.end();
  });
  // #endregion wake

  const infoOf = (node: v1.Node): NodeInfo => {
    const { name } = node.metadata;
    const coming = [...booked.values()].filter((each) => each.nodeName === name)
      .map(({ pod }) => pod);
    return { node, pods: [...podsOn.list(name), ...coming] };
  };
  const place = (pod: v1.Pod): void => {
    const infos = allNodes.list().map(infoOf);
    const reasons = infos.map((info) => filter(pod, info));
    const feasible = infos.filter((_, i) => reasons[i] === undefined);
    if (feasible.length === 0) {
      waits.park(pod);
      tellRefused(ctx, pod, reasons.map(String))
        .catch(() => waits.backOff(pod));
      return;
    }
    const nodeName = bestOf(scores(pod, feasible));
    booked.set(pod.metadata.uid, { pod, nodeName });
    void bind(pod, nodeName);
  };
  const bind = async (pod: v1.Pod, nodeName: NodeName): Promise<void> => {
    const { uid } = pod.metadata;
    try {
      await ctx.client.pods.bind(keyOf(pod), nodeName, { uid });
      tellPlaced(ctx, pod, nodeName);
    } catch {
      booked.delete(uid); // If the bind did succeed, the watch reports it.
      waits.backOff(pod);
      waits.end();
    }
  };

  ctx.reconcile(wakeups, 1, async () => {
    const next = (): v1.Pod | undefined => podsOn.list(NO_NODE)
      .filter((pod) => isOurs(pod, ctx) && !booked.has(pod.metadata.uid)
        && !waits.has(pod))
      .sort(byUrgency)[0];
    for (let pod = next(); pod !== undefined; pod = next()) place(pod);
  });
}

function isOurs({ metadata, spec }: v1.Pod, { flags }: ComponentContext) {
  return spec.schedulerName === (flags['scheduler-name'] ?? 'default-scheduler')
    && (spec.schedulingGates ?? []).length === 0
    && metadata.deletionTimestamp === undefined;
}

/** Sorts Pods by priority, highest first, and then by age, oldest first. */
function byUrgency(one: v1.Pod, other: v1.Pod): number {
  const difference = (other.spec.priority ?? 0) - (one.spec.priority ?? 0);
  if (difference !== 0) return difference;
  return parseTime(one.metadata.creationTimestamp)
    - parseTime(other.metadata.creationTimestamp);
}

// #region back-off
interface Wait {
  readonly until: Millis;
  readonly nextMs: Millis;
  /** The Pod also waits until the number of cluster changes so far reaches this
   *  value. */
  readonly change: number;
}

const NO_WAIT: Wait = { until: 0, nextMs: 1_000, change: 0 };

/** Tracks the Pods that must not be tried now. After a failed request, a Pod
 *  backs off for 1, 2, 4, 8, 10, 10 … seconds. A Pod that fits on no node waits
 *  until the cluster changes. */
class Waits {
  readonly #clock: Clock;
  readonly #wake: () => void;
  readonly #byUid = new Map<string, Wait>();
  #changes = 0;

  constructor(clock: Clock, wake: () => void) {
    this.#clock = clock;
    this.#wake = wake;
  }

  /** Holds back a Pod that fits on no node until the next cluster change. */
  park({ metadata: { uid } }: v1.Pod): void {
    const wait = this.#byUid.get(uid) ?? NO_WAIT;
    this.#byUid.set(uid, { ...wait, change: this.#changes + 1 });
  }

  /** Delays the next attempt for a Pod whose API request failed. */
  backOff({ metadata: { uid } }: v1.Pod): void {
    const { nextMs } = this.#byUid.get(uid) ?? NO_WAIT;
    this.#byUid.set(uid, {
      until: this.#clock.now() + nextMs, nextMs: Math.min(2 * nextMs, 10_000),
      change: 0,
    });
    this.#clock.after(nextMs, this.#wake);
  }

  has({ metadata: { uid } }: v1.Pod): boolean {
    const { until, change } = this.#byUid.get(uid) ?? NO_WAIT;
    return until > this.#clock.now() || change > this.#changes;
  }

  /** Records a cluster change, which releases all parked Pods. */
  end(): void {
    this.#changes += 1;
    this.#wake();
  }

  /** Resets a Pod's wait, because the Pod is gone or its spec changed. */
  forget(uid: string): void {
    this.#byUid.delete(uid);
  }
}
// #endregion back-off

export * from '../scheduler-score/solution.ts';
