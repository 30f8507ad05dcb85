// Tracks the Pods nominated to a node while preemption frees capacity there. A
// nomination is not a reservation: it blocks Pods of lower priority, but not
// those of higher priority.
// Upstream: pkg/scheduler/backend/queue/nominator.go.

import type * as v1 from '../../machinery/api/v1.ts';
import type { PodInfo } from './pod-info.ts';

export class Nominations {
  /** Nominated Pods, by node name and then by UID. */
  readonly #byNode = new Map<string, Map<string, PodInfo>>();
  readonly #nodes = new Map<string, string>();

  get isEmpty(): boolean {
    return this.#nodes.size === 0;
  }

  /** Returns the node that the Pod is nominated to, if any. */
  of({ uid }: PodInfo): string | undefined {
    return this.#nodes.get(uid);
  }

  on(nodeName: string): Iterable<PodInfo> {
    return this.#byNode.get(nodeName)?.values() ?? [];
  }

  set(pod: PodInfo, nodeName: string): void {
    this.remove(pod.uid);
    this.#nodes.set(pod.uid, nodeName);
    let pods = this.#byNode.get(nodeName);
    if (pods === undefined) this.#byNode.set(nodeName, pods = new Map());
    pods.set(pod.uid, pod);
  }

  remove(uid: string): void {
    const nodeName = this.#nodes.get(uid);
    if (nodeName === undefined) return;
    this.#nodes.delete(uid);
    const pods = this.#byNode.get(nodeName)!;
    pods.delete(uid);
    if (pods.size === 0) this.#byNode.delete(nodeName);
  }

  /** Updates a Pod's nomination from its status.nominatedNodeName. If that
   *  field is empty both before and after the update, a nomination held in
   *  memory is kept, because the status write for it is still in flight. */
  follow(pod: PodInfo, before: v1.Pod | undefined): void {
    const old = before?.status.nominatedNodeName ?? '';
    const written = pod.pod.status.nominatedNodeName ?? '';
    const nodeName = written === '' && old === '' ? this.of(pod) : written;
    if (nodeName) this.set(pod, nodeName);
    else this.remove(pod.uid);
  }
}
