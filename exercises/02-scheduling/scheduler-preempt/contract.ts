// The exports of scheduler.ts in the preemption stage: those of the earlier
// stages, plus `choose`, which picks the Pods to preempt. The scheduling loop
// from stage three is at the end of this file, but this stage's harness uses
// its own loop.

import { isFinished, keyOf, matches, nodes, parseTime, pods } from '#engine';
import type {
  Clock, ComponentContext, Millis, NodeName, policyv1, v1,
} from '#engine';
import {
  bestOf, tellPlaced, tellRefused,
} from '../scheduler-queue/contract.ts';
import type { Filter, NodeInfo, Score } from '../scheduler-queue/contract.ts';

export * from '../scheduler-queue/contract.ts';

// ---- stage four ----

/** A node, and the Pods to evict from it. */
export interface Preemption {
  readonly nodeName: NodeName;
  /** Pods of that node, in any order. */
  readonly victims: readonly v1.Pod[];
}
export type Budgets = readonly policyv1.PodDisruptionBudget[];

/** Returns the Pods whose eviction would violate a PodDisruptionBudget if all
 *  of `pods` were evicted, in the order of `pods`. Each budget allows the first
 *  `disruptionsAllowed` of its Pods to go, and protects the rest. */
export function overBudget(
  pods: readonly v1.Pod[],
  budgets: Budgets,
): ReadonlySet<v1.Pod> {
  const kept = new Set(budgets.flatMap((budget) => pods
    .filter((pod) => isCovered(pod, budget))
    .slice(budget.status.disruptionsAllowed ?? 0)));
  return new Set(pods.filter((pod) => kept.has(pod)));
}

/** Whether the budget applies to the Pod. Here an empty selector matches no
 *  Pod, and a Pod in `disruptedPods` is not counted again. */
function isCovered(
  pod: v1.Pod,
  { metadata, spec: { selector = {} }, status }: policyv1.PodDisruptionBudget,
): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return metadata.namespace === pod.metadata.namespace
    && Object.keys(matchLabels).length + matchExpressions.length > 0
    && matches(selector, pod)
    && status.disruptedPods?.[pod.metadata.name] === undefined;
}

// ---- what the harness finds in your file ----

/** What your file must export. */
export interface Learner {
  readonly filter: Filter;
  readonly scores: Score;
  /** Called once each time the scheduler starts, with no saved state. */
  run(ctx: ComponentContext): Promise<void>;
  /** Called for a Pod that fits on no node. Returns a node and the Pods to
   *  evict from it, or undefined to evict none. A node's `pods` also include
   *  the Pods nominated for it, unless their priority is lower than this
   *  Pod's. */
  choose(
    pod: v1.Pod, nodes: readonly NodeInfo[], budgets: Budgets,
  ): Preemption | undefined;
}

// ---- the loop of stage three, and what it needs ----

const NO_NODE = '';
const SYNC = 'look';

/** Runs the scheduling loop from stage three. Use it if your file has no loop
 *  of its own. */
export async function runLoop(
  ctx: ComponentContext, { filter, scores }: Pick<Learner, 'filter' | 'scores'>,
): Promise<void> {
  const allNodes = ctx.informer(nodes);
  const allPods = ctx.informer(pods);
  const podsOn = allPods.indexBy(({ spec }) => spec.nodeName ?? NO_NODE);
  const wakeups = ctx.queue('scheduling');
  const waits = new Waits(ctx.clock, () => wakeups.add(SYNC));
  /** Pods assigned to a node that the informer does not show yet, by UID. */
  const booked = new Map<string, { pod: v1.Pod; nodeName: NodeName }>();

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
