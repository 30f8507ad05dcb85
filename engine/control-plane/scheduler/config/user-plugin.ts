// Plugins that users write: an object with a name, and a method for each point
// at which it has a say.
// Upstream: kube-scheduler/framework/interface.go in staging. Different:
// a reason in plain text takes the place of a status, and to fail is to throw.

import type { Process } from '../../../kernel/process.ts';
import type { NodeName } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Permission, Queued } from '../framework.ts';
import type { Args } from './configuration.ts';

/** Node as a plugin sees it. */
export interface PluginNode {
  readonly node: v1.Node;
  /** Pods that count on it, with those that are on their way there. */
  readonly pods: readonly v1.Pod[];
}

/** Pod that a plugin's `permit` lets wait with its node. */
export interface WaitingPod {
  readonly pod: v1.Pod;
  readonly nodeName: NodeName;
  /** Ends this plugin's wait. */
  allow(): void;
  /** Sends the Pod back to the queue. */
  reject(reason: string): void;
}

/** Things with which a plugin works beside the Pod. */
export interface PluginHandle extends Pick<
  ComponentContext, 'client' | 'clock' | 'informer' | 'log' | 'random' | 'spawn'
> {
  /** Arguments of the plugin in its profile's `pluginConfig`. */
  readonly args: Args;
  readonly waitingPods: Iterable<WaitingPod>;
}

/** Plugin of your own for kube-scheduler. A configuration enables it by its
 *  name. Wherever a method gives a reason, that is a no, and `undefined` a
 *  yes. */
export interface SchedulerPlugin {
  readonly name: string;
  /** Says why a Pod may not enter the queue yet. */
  preEnqueue?(pod: v1.Pod, handle: PluginHandle): string | undefined;
  /** Tells whether the first Pod is tried before the second. */
  queueSort?(a: QueuedPod, b: QueuedPod, handle: PluginHandle): boolean;
  /** Says why a Pod can go nowhere now, before any node is looked at. */
  preFilter?(pod: v1.Pod, handle: PluginHandle): string | undefined;
  /** Says why a node may not take a Pod. */
  filter?(
    pod: v1.Pod, node: PluginNode, handle: PluginHandle,
  ): string | undefined;
  /** Makes room where no node would do, and names the node on which the Pod is
   *  expected. A text says why there is none. */
  postFilter?(
    pod: v1.Pod, reasons: ReadonlyMap<NodeName, string>, handle: PluginHandle,
  ): string | { readonly nominatedNodeName: NodeName } | undefined;
  /** Says how good a node is: 0 to 100, unless `normalize` brings it there. */
  score?(pod: v1.Pod, node: PluginNode, handle: PluginHandle): number;
  /** Gives the scores anew once all nodes have theirs. */
  normalize?(
    scores: ReadonlyMap<NodeName, number>, pod: v1.Pod, handle: PluginHandle,
  ): ReadonlyMap<NodeName, number>;
  /** Sets aside what the Pod will use on its node, or says why it cannot. */
  reserve?(
    pod: v1.Pod, nodeName: NodeName, handle: PluginHandle,
  ): string | undefined | void;
  /** Frees it again, since the Pod is not bound after all. */
  unreserve?(pod: v1.Pod, nodeName: NodeName, handle: PluginHandle): void;
  /** Lets the Pod go on, refuses it with `{ reason }`, or lets it wait for so
   *  long with `{ waitMs }`. */
  permit?(
    pod: v1.Pod, nodeName: NodeName, handle: PluginHandle,
  ): Permission | void;
  /** Prepares what has to be there before the Pod is bound. */
  preBind?(pod: v1.Pod, nodeName: NodeName, handle: PluginHandle): Process;
  /** Binds the Pod; `undefined` leaves it to the next plugin. */
  bind?(
    pod: v1.Pod, nodeName: NodeName, handle: PluginHandle,
  ): Process | undefined;
  /** Hears that the Pod is bound. */
  postBind?(pod: v1.Pod, nodeName: NodeName, handle: PluginHandle): void;
}

/** Pod in the queue. */
export interface QueuedPod {
  readonly pod: v1.Pod;
  /** Virtual milliseconds at which it came, or came back from an attempt. */
  readonly since: Queued['since'];
  /** Place among all that ever came. */
  readonly order: number;
}
