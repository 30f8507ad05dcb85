// The scheduler's picture of nodes and of what is booked on them, with the
// Pods that it has placed itself and whose binding is not confirmed yet.
// Upstream: pkg/scheduler/backend/cache/cache.go. Different: no copy is made
// for a cycle, because a cycle cannot be interrupted; an assumed Pod does not
// expire, as upstream's default.

import { assert } from '../../kernel/assert.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Snapshot } from './framework.ts';
import { NodeInfo } from './node-info.ts';
import { Nominations } from './nominations.ts';
import { podInfoOf } from './pod-info.ts';
import type { PodInfo } from './pod-info.ts';

interface Place {
  readonly node: NodeInfo;
  readonly isAssumed: boolean;
  readonly priority: number;
  readonly hasPodAffinity: boolean;
}

export class Cache implements Snapshot {
  readonly nominations = new Nominations();
  readonly #byName = new Map<string, NodeInfo>();
  /** By uid: where each Pod counts. */
  readonly #places = new Map<string, Place>();
  /** Image with tag -> on how many nodes it is. */
  readonly #images = new Map<string, number>();
  /** Counts Pods by their priority. */
  readonly #priorities = new Map<number, number>();
  #nodes: NodeInfo[] | undefined;
  #nextNumber = 0;
  #version = 0;
  #podsWithAffinity = 0;

  /** In order of arrival. */
  get nodes(): readonly NodeInfo[] {
    this.#nodes ??= [...this.#byName.values()].filter((each) => each.exists);
    return this.#nodes;
  }

  get version(): number {
    return this.#version;
  }

  get hasPodsWithAffinity(): boolean {
    return this.#podsWithAffinity > 0;
  }

  nodesWithImage(name: string): number {
    return this.#images.get(name) ?? 0;
  }

  /** Tells whether a Pod might have to leave for one of this priority. */
  hasLessImportantThan(priority: number): boolean {
    for (const each of this.#priorities.keys()) {
      if (each < priority) return true;
    }
    return false;
  }

  /** Finds a Pod that has a node, as it is known now. */
  podOf(uid: string): PodInfo | undefined {
    return this.#places.get(uid)?.node.podOf(uid);
  }

  isAssumed(pod: v1.Pod): boolean {
    return this.#places.get(pod.metadata.uid)?.isAssumed ?? false;
  }

  setNode(node: v1.Node): void {
    this.#version += 1;
    const info = this.#info(node.metadata.name);
    if (!info.exists) this.#nodes = undefined;
    this.#countImages(info, -1);
    info.setNode(node);
    this.#countImages(info, 1);
  }

  removeNode(name: string): void {
    const info = this.#byName.get(name);
    if (info === undefined) return;
    this.#version += 1;
    this.#countImages(info, -1);
    info.setNode(undefined);
    this.#nodes = undefined;
    if (info.podCount === 0) this.#byName.delete(name);
  }

  // #region assume
  /** Counts a Pod on a node from now on, before anybody has written it
   *  down: the next Pod must not get the same room. */
  assume(pod: PodInfo, nodeName: string): void {
    this.#place(pod, nodeName, true);
  }

  /** The binding has failed: the room is free again. */
  forget({ uid }: PodInfo): void {
    if (this.#places.get(uid)?.isAssumed) this.#leave(uid);
  }

  /** A Pod has a node, as the API server says. It confirms an assumption,
   *  or corrects it. */
  setPod(pod: v1.Pod): void {
    this.#place(podInfoOf(pod), pod.spec.nodeName!, false);
  }
  // #endregion assume

  removePod(pod: v1.Pod): void {
    this.#leave(pod.metadata.uid);
  }

  #place(pod: PodInfo, nodeName: string, isAssumed: boolean): void {
    const { uid, priority, hasPodAffinity } = pod;
    this.#version += 1;
    const before = this.#places.get(uid);
    if (before !== undefined && before.node.name !== nodeName) {
      this.#leave(uid);
    }
    const node = this.#info(nodeName);
    assert((node.podOf(uid) !== undefined) === this.#places.has(uid),
      'a Pod is counted only on the node that is recorded for it');
    node.add(pod);
    if (!this.#places.has(uid)) {
      this.#countPriority(priority, 1);
      if (hasPodAffinity) this.#podsWithAffinity += 1;
    }
    this.#places.set(uid, { node, isAssumed, priority, hasPodAffinity });
  }

  #leave(uid: string): void {
    const place = this.#places.get(uid);
    if (place === undefined) return;
    const { node, priority, hasPodAffinity } = place;
    assert(node.podOf(uid), 'a placed Pod is counted on its node');
    assert(this.#byName.get(node.name) === node, 'a node with Pods is cached');
    this.#version += 1;
    if (hasPodAffinity) this.#podsWithAffinity -= 1;
    this.#places.delete(uid);
    this.#countPriority(priority, -1);
    node.remove(uid);
    if (!node.exists && node.podCount === 0) this.#byName.delete(node.name);
  }

  #countPriority(priority: number, sign: 1 | -1): void {
    const count = (this.#priorities.get(priority) ?? 0) + sign;
    if (count === 0) this.#priorities.delete(priority);
    else this.#priorities.set(priority, count);
  }

  #info(name: string): NodeInfo {
    let info = this.#byName.get(name);
    if (info === undefined) {
      info = new NodeInfo(name, this.#nextNumber);
      this.#nextNumber += 1;
      this.#byName.set(name, info);
    }
    return info;
  }

  #countImages({ images }: NodeInfo, sign: 1 | -1): void {
    for (const name of images.keys()) {
      this.#images.set(name, this.nodesWithImage(name) + sign);
    }
  }
}
