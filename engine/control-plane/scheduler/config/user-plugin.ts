// The interface for custom scheduler plugins: an object with a name and one
// method for each extension point that it implements.
// Upstream: kube-scheduler/framework/interface.go in staging. In this
// simulator, a plugin returns a reason string instead of a Status, and throws
// to report an error.

import type { Process } from '../../../kernel/process.ts';
import type { NodeName } from '../../../machinery/api/meta.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Permission, Queued } from '../framework.ts';
import type { Args } from './configuration.ts';

/** A node as a plugin sees it. */
export interface PluginNode {
  readonly node: v1.Node;
  /** The Pods on the node, including those that are still being bound to it. */
  readonly pods: readonly v1.Pod[];
}

/** A Pod that has been assigned a node but is being held back by a `permit`
 *  plugin. */
export interface WaitingPod {
  readonly pod: v1.Pod;
  readonly nodeName: NodeName;
  /** Approves the Pod on behalf of this plugin. */
  allow(): void;
  /** Rejects the Pod and sends it back to the scheduling queue. */
  reject(reason: string): void;
}

/** Passed to every plugin method. It gives access to services such as the API
 *  client, the clock and informers, and to the plugin's configured
 *  arguments. */
export interface PluginHandle extends Pick<
  ComponentContext, 'client' | 'clock' | 'informer' | 'log' | 'random' | 'spawn'
> {
  /** The plugin's arguments from its profile's `pluginConfig`. */
  readonly args: Args;
  readonly waitingPods: Iterable<WaitingPod>;
}

/** A custom plugin for kube-scheduler, which a configuration enables by name. A
 *  method rejects by returning a reason, and accepts by returning
 *  `undefined`. */
export interface SchedulerPlugin {
  readonly name: string;
  /** Returns a reason if the Pod may not enter the queue yet. */
  preEnqueue?(pod: v1.Pod, handle: PluginHandle): string | undefined;
  /** Returns true if Pod `a` should be scheduled before Pod `b`. */
  queueSort?(a: QueuedPod, b: QueuedPod, handle: PluginHandle): boolean;
  /** Runs before any node is examined. Returns a reason if the Pod cannot be
   *  scheduled now. */
  preFilter?(pod: v1.Pod, handle: PluginHandle): string | undefined;
  /** Returns a reason if the Pod may not run on the node. */
  filter?(
    pod: v1.Pod, node: PluginNode, handle: PluginHandle,
  ): string | undefined;
  /** Runs when no node fits. The plugin may free up capacity and nominate a
   *  node, or return a message that says why it cannot. */
  postFilter?(
    pod: v1.Pod, reasons: ReadonlyMap<NodeName, string>, handle: PluginHandle,
  ): string | { readonly nominatedNodeName: NodeName } | undefined;
  /** Scores a node from 0 to 100, or on any scale that `normalize` maps to that
   *  range. */
  score?(pod: v1.Pod, node: PluginNode, handle: PluginHandle): number;
  /** Rescales the scores after all nodes have been scored. */
  normalize?(
    scores: ReadonlyMap<NodeName, number>, pod: v1.Pod, handle: PluginHandle,
  ): ReadonlyMap<NodeName, number>;
  /** Reserves what the Pod will use on its node, or returns a reason if it
   *  cannot. */
  reserve?(
    pod: v1.Pod, nodeName: NodeName, handle: PluginHandle,
  ): string | undefined | void;
  /** Undoes `reserve` when the Pod is not bound after all. */
  unreserve?(pod: v1.Pod, nodeName: NodeName, handle: PluginHandle): void;
  /** Allows the Pod, rejects it with `{ reason }`, or holds it for up to `{
   *  waitMs }`. */
  permit?(
    pod: v1.Pod, nodeName: NodeName, handle: PluginHandle,
  ): Permission | void;
  /** Does any work that must finish before the Pod is bound. */
  preBind?(pod: v1.Pod, nodeName: NodeName, handle: PluginHandle): Process;
  /** Binds the Pod, or returns `undefined` to leave it to the next plugin. */
  bind?(
    pod: v1.Pod, nodeName: NodeName, handle: PluginHandle,
  ): Process | undefined;
  /** Called after the Pod has been bound. */
  postBind?(pod: v1.Pod, nodeName: NodeName, handle: PluginHandle): void;
}

/** A Pod in the scheduling queue. */
export interface QueuedPod {
  readonly pod: v1.Pod;
  /** When the Pod was queued or last requeued, in milliseconds of simulated
   *  time. */
  readonly since: Queued['since'];
  /** The Pod's position in the order of arrival. */
  readonly order: number;
}
