// Counts the inter-pod affinity and anti-affinity matches for an incoming Pod
// in each topology domain. It checks the incoming Pod's terms against existing
// Pods, and their terms against the incoming Pod. Pods with the same labels and
// terms share cached counts, and only changed nodes are recounted.
// Upstream: PreFilter and PreScore of
// pkg/scheduler/framework/plugins/interpodaffinity, which recount everything
// for each Pod.

import type * as v1 from '../../../machinery/api/v1.ts';
import type { Snapshot } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { TermsOf } from './affinity-terms.ts';

/** The number of cached results. Pods with the same namespace, labels and
 *  affinity share one. */
const KEPT = 8;

/** A sum for each topology domain, by topology key and label value. */
export class DomainSums {
  readonly #byKey = new Map<string, Map<string, number>>();
  #parts = 0;

  /** Whether no amounts have been added. This is false if amounts were added,
   *  even if they sum to zero. */
  get isEmpty(): boolean {
    return this.#parts === 0;
  }

  /** Adds a node's contribution, or removes it if `sign` is -1. */
  count({ key, value, amount }: Part, sign: 1 | -1): void {
    this.#parts += sign;
    let values = this.#byKey.get(key);
    if (values === undefined) this.#byKey.set(key, values = new Map());
    values.set(value, (values.get(value) ?? 0) + sign * amount);
  }

  get(key: string, { metadata: { labels } }: v1.Node): number {
    return this.#byKey.get(key)?.get(labels?.[key] ?? '') ?? 0;
  }

  /** Returns the total of the node's domains across all topology keys. */
  of({ metadata: { labels } }: v1.Node): number {
    let sum = 0;
    for (const [key, values] of this.#byKey) {
      const value = labels?.[key];
      if (value !== undefined) sum += values.get(value) ?? 0;
    }
    return sum;
  }
}

/** A contribution to a domain's sum from the Pods on one node. */
interface Part {
  readonly sums: DomainSums;
  readonly key: string;
  readonly value: string;
  readonly amount: number;
}
type Add = (sums: DomainSums, key: string, amount: number) => void;
const NO_PARTS: readonly Part[] = [];

/** The sums shared by all Pods with the same namespace, labels and affinity. */
export class AffinitySums {
  /** Existing Pods that match the incoming Pod's required affinity (`near`) and
   *  anti-affinity (`far`). */
  readonly near = new DomainSums();
  readonly far = new DomainSums();
  /** Existing Pods whose required anti-affinity matches the incoming Pod. */
  readonly unwanted = new DomainSums();
  /** The score weights from the affinity terms of both the incoming Pod and
   *  existing Pods. */
  readonly wishes = new DomainSums();
  readonly #pod: v1.Pod;
  readonly #terms: TermsOf;
  readonly #wantedWeight: number;
  #version: number | undefined;
  #nodes: readonly NodeInfo[] = [];
  readonly #generations: number[] = [];
  readonly #parts: (readonly Part[])[] = [];

  constructor(pod: v1.Pod, terms: TermsOf, wantedWeight: number) {
    this.#pod = pod;
    this.#terms = terms;
    this.#wantedWeight = wantedWeight;
  }

  isFor({ metadata, spec }: v1.Pod): boolean {
    const { metadata: own, spec: { affinity } } = this.#pod;
    return own.labels === metadata.labels && affinity === spec.affinity
      && own.namespace === metadata.namespace;
  }

  /** Recounts the nodes that have changed since the last call. */
  update({ nodes, version }: Snapshot): void {
    if (nodes !== this.#nodes) this.#forget(nodes);
    else if (version !== undefined && version === this.#version) return;
    this.#version = version;
    for (let i = 0; i < nodes.length; i += 1) {
      const info = nodes[i]!;
      if (this.#generations[i] === info.generation) continue;
      this.#generations[i] = info.generation;
      this.#take(this.#parts[i] ?? NO_PARTS, -1);
      this.#parts[i] = this.#partsOf(info);
      this.#take(this.#parts[i]!, 1);
    }
  }

  #forget(nodes: readonly NodeInfo[]): void {
    for (const parts of this.#parts) this.#take(parts, -1);
    this.#parts.length = 0;
    this.#generations.length = 0;
    this.#nodes = nodes;
  }

  #take(parts: readonly Part[], sign: 1 | -1): void {
    for (const part of parts) part.sums.count(part, sign);
  }

  #partsOf(info: NodeInfo): readonly Part[] {
    const mine = this.#terms.of(this.#pod);
    const asks = Object.values(mine).some(({ length }) => length > 0);
    if (!asks && !info.hasPodsWithAffinity) return NO_PARTS;
    const { labels } = info.node.metadata;
    const parts: Part[] = [];
    const add: Add = (sums, key, amount) => {
      const value = labels?.[key];
      if (value !== undefined) parts.push({ sums, key, value, amount });
    };
    for (const { pod, hasPodAffinity } of info.pods) {
      if (asks) this.#countMine(pod, add);
      if (hasPodAffinity) this.#countTheirs(pod, add);
    }
    return parts;
  }

  #countMine(other: v1.Pod, add: Add): void {
    const { required, requiredAnti } = this.#terms.of(this.#pod);
    if (required.length > 0 && required.every((term) => term.means(other))) {
      for (const { topologyKey } of required) add(this.near, topologyKey, 1);
    }
    for (const { topologyKey, means } of requiredAnti) {
      if (means(other)) add(this.far, topologyKey, 1);
    }
    this.#countWishes(this.#pod, other, add);
  }

  #countTheirs(other: v1.Pod, add: Add): void {
    const { required, requiredAnti } = this.#terms.of(other);
    for (const { topologyKey, means } of requiredAnti) {
      if (means(this.#pod)) add(this.unwanted, topologyKey, 1);
    }
    for (const { topologyKey, means } of required) {
      if (means(this.#pod)) add(this.wishes, topologyKey, this.#wantedWeight);
    }
    this.#countWishes(other, this.#pod, add);
  }

  #countWishes(of: v1.Pod, about: v1.Pod, add: Add): void {
    const { preferred, preferredAnti } = this.#terms.of(of);
    for (const { topologyKey, weight, means } of preferred) {
      if (means(about)) add(this.wishes, topologyKey, weight);
    }
    for (const { topologyKey, weight, means } of preferredAnti) {
      if (means(about)) add(this.wishes, topologyKey, -weight);
    }
  }
}

/** An LRU cache of affinity counts for recently scheduled Pods. Pods with the
 *  same namespace, labels and affinity share an entry. */
export class SumsCache {
  readonly #terms: TermsOf;
  readonly #wantedWeight: number;
  #kept: readonly AffinitySums[] = [];

  /** `wantedWeight` is the score for an existing Pod's required affinity to the
   *  incoming Pod (hardPodAffinityWeight). */
  constructor(terms: TermsOf, wantedWeight: number) {
    this.#terms = terms;
    this.#wantedWeight = wantedWeight;
  }

  /** Returns up-to-date sums, or undefined if neither this Pod nor any existing
   *  Pod has affinity terms. */
  of(pod: v1.Pod, snapshot: Snapshot): AffinitySums | undefined {
    const { affinity } = pod.spec;
    const asks = affinity?.podAffinity ?? affinity?.podAntiAffinity;
    if (asks === undefined && snapshot.hasPodsWithAffinity === false) {
      return undefined;
    }
    // Skip the cache in two cases. A hypothetical snapshot is used only once.
    // Terms that read namespace labels can go stale without any node changing.
    const isKept = snapshot.version !== undefined
      && !this.#terms.needNamespaces;
    const known = isKept
      ? this.#kept.find((each) => each.isFor(pod)) : undefined;
    const sums = known
      ?? new AffinitySums(pod, this.#terms, this.#wantedWeight);
    if (isKept && sums !== this.#kept[0]) {
      this.#kept = [sums, ...this.#kept.filter((each) => each !== sums)]
        .slice(0, KEPT);
    }
    sums.update(snapshot);
    return sums;
  }
}
