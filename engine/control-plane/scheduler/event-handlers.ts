// The scheduler's event handlers, which apply Node and Pod changes to its cache
// and queue.
// Upstream: pkg/scheduler/eventhandlers.go.

import { keyOf } from '../../machinery/api/key.ts';
import { isFinished, isTerminating } from '../../machinery/api/pods.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Informer } from '../../machinery/cache/informer.ts';
import type { Cache } from './cache.ts';
import { nodeChange, podAspects } from './changes.ts';
import type { Change } from './changes.ts';
import { podInfoOf } from './pod-info.ts';
import type { SchedulingQueue } from './queue.ts';

interface Told {
  readonly cache: Cache;
  readonly queue: Pick<SchedulingQueue, 'add' | 'remove' | 'update'>;
  readonly isOurs: (pod: v1.Pod) => boolean;
  /** Requeues the Pods that the change may make schedulable. */
  readonly tell: (change: Change) => void;
}

export function watchNodes(
  nodes: Informer<v1.Node>,
  { cache, tell }: Told,
): void {
  nodes.onAdd((node) => {
    cache.setNode(node);
    tell({ kind: 'node-added', node });
  });
  nodes.onUpdate((before, node) => {
    cache.setNode(node);
    const change = nodeChange(before, node);
    if (change !== undefined) tell(change);
  });
  nodes.onDelete((node) => {
    cache.removeNode(node.metadata.name);
    tell({ kind: 'node-removed', node });
  });
}

export function watchPods(pods: Informer<v1.Pod>, told: Told): void {
  pods.onAdd((pod) => appeared(pod, told));
  pods.onUpdate((before, pod) => {
    if (before.metadata.uid !== pod.metadata.uid) {
      vanished(before, told);
      appeared(pod, told);
    } else if (isFinished(pod)) vanished(before, told);
    else if (!isAssigned(pod)) changedWaiting(before, pod, told);
    else if (!isAssigned(before)) appeared(pod, told);
    else changedAssigned(before, pod, told);
  });
  pods.onDelete((pod) => vanished(pod, told));
}

function appeared(pod: v1.Pod, { cache, queue, isOurs, tell }: Told): void {
  if (isFinished(pod)) return;
  if (isAssigned(pod)) {
    queue.remove(keyOf(pod));
    cache.nominations.remove(pod.metadata.uid);
    cache.setPod(pod);
    tell({ kind: 'pod-added', pod });
  } else if (isOurs(pod)) {
    cache.nominations.follow(podInfoOf(pod), undefined);
    queue.add(pod);
  }
}

function vanished(pod: v1.Pod, { cache, queue, tell }: Told): void {
  if (isAssigned(pod)) {
    cache.removePod(pod);
    tell({ kind: 'pod-removed', pod });
  } else {
    cache.nominations.remove(pod.metadata.uid);
    queue.remove(keyOf(pod));
  }
}

function changedWaiting(
  before: v1.Pod,
  pod: v1.Pod,
  { cache, queue, isOurs }: Told,
): void {
  if (!isOurs(pod) || cache.isAssumed(pod)) return;
  cache.nominations.follow(podInfoOf(pod), before);
  queue.update(before, pod);
}

/** Handles an update to a bound Pod. Most are status changes, which do not
 *  affect scheduling and are skipped. */
function changedAssigned(
  before: v1.Pod,
  pod: v1.Pod,
  { cache, tell }: Told,
): void {
  const changed = podAspects(before, pod);
  if (changed === undefined && isTerminating(before) === isTerminating(pod)) {
    return;
  }
  cache.setPod(pod);
  if (changed === undefined) return;
  tell({ kind: 'pod-changed', before, pod, changed });
}

export function isAssigned({ spec: { nodeName } }: v1.Pod): boolean {
  return nodeName !== undefined && nodeName !== '';
}
