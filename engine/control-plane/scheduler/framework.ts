// What a plugin is: small interfaces, one per point of the cycle, and the
// profile that lists them.
// Upstream: pkg/scheduler/framework/interface.go. Different: a plugin looks
// at the Pod once and hands back a function of a node, or nothing if it has
// no say about this Pod (upstream's Skip); what lies between the two is its
// own affair.

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../kernel/time.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Change } from './changes.ts';
import type { NodeInfo } from './node-info.ts';
import type { Nominations } from './nominations.ts';
import type { PodInfo } from './pod-info.ts';
import type { WaitingPods } from './waiting-pods.ts';

/** Why a node may not take a Pod. */
export interface Rejection {
  /** The plugin that said so. */
  readonly plugin: string;
  /** Phrases for people; FailedScheduling counts them. */
  readonly reasons: readonly string[];
  /** Whether fewer Pods on the node could change it. Upstream's codes
   *  Unschedulable (true) and UnschedulableAndUnresolvable (false). */
  readonly isResolvable: boolean;
}

/** The nodes as they are during one cycle, assumed Pods included. */
export interface Snapshot {
  readonly nodes: readonly NodeInfo[];
  /** On how many nodes an image is; names carry their tag. */
  nodesWithImage(name: string): number;
  /** Pods that wait for room on a node; absent: none do. */
  readonly nominations?: Nominations;
  /** Moves on with every change of a node or its Pods; absent: this is how
   *  nodes would be, and nothing about it is kept. */
  readonly version?: number;
  /** Tells whether a Pod that has a node says anything of others. */
  readonly hasPodsWithAffinity?: boolean;
}

/** Says which of two Pods is tried first. All profiles share one, since they
 *  share the queue. */
export interface QueueSortPlugin {
  readonly name: string;
  isBefore(a: Queued, b: Queued): boolean;
}
export interface Queued {
  readonly info: PodInfo;
  /** Time at which it came, or came back from an attempt. */
  readonly since: Millis;
  /** Place among all that ever came. */
  readonly order: number;
}

/** The Pod's way into the queue is barred while it says a reason. */
export interface PreEnqueuePlugin {
  readonly name: string;
  preEnqueue(pod: PodInfo): string | undefined;
}

export type NodeFilter = (node: NodeInfo) => Rejection | undefined;

/** What a plugin's word on a node depends on. 'node': the Pod's shape and
 *  that node; it is remembered as long as the node stays as it is.
 *  'cluster': other nodes or the Pod's labels too. */
export type Scope = 'node' | 'cluster';

/** Plugin that may reject a Pod, and knows what would change that. */
export interface Hinted {
  readonly name: string;
  /** Tells whether a change may help a Pod that this plugin rejected, which is
   *  upstream's queueing hint. Absent: any change may. */
  isHelpedBy?(pod: PodInfo, change: Change): boolean;
}

export interface FilterPlugin extends Required<Hinted> {
  readonly scope: Scope;
  /** Why the Pod can go nowhere now, whatever the nodes are like. */
  preFilter?(pod: PodInfo): string | undefined;
  /** Undefined: every node will do. */
  filter(pod: PodInfo, snapshot: Snapshot): NodeFilter | undefined;
}

export interface ScorePlugin {
  readonly name: string;
  readonly scope: Scope;
  /** Undefined: no node is better than another. */
  score(
    pod: PodInfo,
    snapshot: Snapshot,
    feasible: readonly NodeInfo[],
  ): Scorer | undefined;
}
export interface Scorer {
  /** A whole number; 0 to 100 unless `normalize` brings it there. */
  readonly scoreOf: (node: NodeInfo) => number;
  /** Changes the numbers in place once all nodes have theirs. */
  readonly normalize?: (scores: number[]) => void;
}

/** Tries something else where no node would do. */
export interface PostFilterPlugin {
  readonly name: string;
  /** Runs before each attempt; the scheduler waits for its end. */
  prepare?(pod: PodInfo): Process;
  postFilter(
    pod: PodInfo,
    rejections: ReadonlyMap<NodeInfo, Rejection>,
    cycle: FilterCycle,
  ): PostFilterResult;
}
export interface PostFilterResult {
  /** Part of the text that is the plugin's, or ''. Absent if it has made room,
   *  which ends the text for all, and nobody after it is asked. */
  readonly message?: string;
  /** Node on which the Pod is expected from now on; null: none any more;
   *  absent: as before. */
  readonly nominatedNodeName?: string | null;
}
/** What a PostFilter plugin may do: filter again, with other nodes. */
export interface FilterCycle {
  readonly snapshot: Snapshot;
  check(
    pod: PodInfo,
    node: NodeInfo,
    snapshot: Snapshot,
  ): Rejection | undefined;
}

/** What a Pod needs on its node beside room, and has to have before it is
 *  bound. Upstream's points Reserve and PreBind. */
export interface PreBindPlugin {
  readonly name: string;
  /** Runs before each attempt; the scheduler waits for its end. */
  prepare(pod: PodInfo): Process;
  /** Sets aside what the Pod will use there, at once, so that the next one
   *  does not get it. Undefined: there is nothing to do. */
  reserve(
    pod: PodInfo,
    node: NodeInfo,
  ): Reservation | Rejection | undefined;
}
export interface Reservation {
  /** The plugin that made it. */
  readonly plugin: string;
  /** Runs beside the scheduler's loop. If it fails, so does the attempt. */
  preBind(): Process;
  /** The Pod is not bound after all. */
  unreserve(): void;
}

/** Says the last word before a Pod is bound, and may take its time. */
export interface PermitPlugin extends Hinted {
  permit(pod: PodInfo, node: NodeInfo): Permission;
}
/** Undefined: go on. A reason: the Pod is refused. A time: so long it waits,
 *  its room kept, for somebody to allow it (`PluginHost.waiting`). */
export type Permission = undefined
  | { readonly reason: string } | { readonly waitMs: Millis };

/** Writes down which node a Pod has. The first that takes the Pod does it. */
export interface BindPlugin {
  readonly name: string;
  /** Undefined: this Pod is another's. */
  bind(pod: PodInfo, nodeName: string): Process | undefined;
}

/** Hears of Pods that have their node. */
export interface PostBindPlugin {
  readonly name: string;
  postBind(pod: PodInfo, nodeName: string): void;
}

/** What a plugin works with that looks at more than Pods and nodes. */
export interface PluginHost {
  readonly ctx: ComponentContext;
  /** Wakes Pods that the change may help. */
  readonly tell: (change: Change) => void;
  /** Tries a Pod again, whatever the hints say. */
  readonly activate: (pod: PodInfo) => void;
  /** Pods that a Permit plugin lets wait. */
  readonly waiting: WaitingPods;
}

// #region profile
/** A set of plugins under a scheduler's name. Filters run in this order. */
export interface Profile {
  readonly schedulerName: string;
  readonly preEnqueue: readonly PreEnqueuePlugin[];
  readonly filters: readonly FilterPlugin[];
  readonly scores: readonly WeightedScore[];
  readonly postFilters: readonly PostFilterPlugin[];
  readonly preBinds?: readonly PreBindPlugin[];
  /** Absent: higher priority first, then who waits longer. */
  readonly queueSort?: QueueSortPlugin;
  readonly permits?: readonly PermitPlugin[];
  /** Asked before the scheduler binds the Pod itself. */
  readonly binds?: readonly BindPlugin[];
  readonly postBinds?: readonly PostBindPlugin[];
  /** Share of the nodes that is enough, if so many are feasible; absent or 0:
   *  by the cluster's size. */
  readonly percentageOfNodesToScore?: number;
}
export interface WeightedScore {
  readonly plugin: ScorePlugin;
  readonly weight: number;
}
// #endregion profile

export const MAX_NODE_SCORE = 100;
