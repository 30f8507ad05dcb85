// Decides when to start the components that start on demand. Each component
// starts when the first object that it manages is created, so it costs nothing
// in a cluster without such objects.

import type { ApiObject } from '../machinery/api/meta.ts';
import type * as v1 from '../machinery/api/v1.ts';
import type { StoredEntry } from '../machinery/contract/journal.ts';
import { lazyPart } from './slots.ts';
import type { LazyComponent, Part } from './slots.ts';

export class LazyComponents {
  readonly #all: readonly LazyComponent[];
  readonly #nodes: ReadonlyMap<string, unknown>;
  /** The on-demand components, such as kube-proxy, that have been started on
   *  every node. A node that joins later starts them too. */
  readonly #begun = new Set<LazyComponent>();

  /** `nodes` is a live map of the cluster's nodes, by name. */
  constructor(
    all: readonly LazyComponent[],
    nodes: ReadonlyMap<string, unknown>,
  ) {
    this.#all = all;
    this.#nodes = nodes;
  }

  /** Returns the components that should start because of this API write. Some
   *  may already be running. */
  calledBy({ resource, after }: StoredEntry): readonly Part[] | undefined {
    let parts: Part[] | undefined;
    for (const lazy of this.#all) {
      if (lazy.resource !== resource || after === undefined) continue;
      if (this.#begun.has(lazy) || lazy.isFor?.(after) === false) continue;
      (parts ??= []).push(...this.#begin(lazy, nodeOf(after)));
    }
    return parts;
  }

  /** Returns the per-node components that a name such as 'kube-proxy' or
   *  'kube-proxy/node-1' refers to. The caller needs this because a component
   *  must exist before it can be crashed or replaced. */
  named(name: string): readonly Part[] {
    const [slot, node] = name.split('/');
    const lazy = this.#all.find((each) => each.name === slot);
    if (lazy?.on === undefined || this.#begun.has(lazy)) return [];
    return this.#begin(lazy, node);
  }

  /** Returns a new node's instances of the on-demand components, such as
   *  kube-proxy, that already run on every other node. */
  ofNewNode(node: string): readonly Part[] {
    return [...this.#begun].map((lazy) => lazyPart(lazy, node));
  }

  #begin(lazy: LazyComponent, node: string | undefined): readonly Part[] {
    if (lazy.on === undefined) return [lazyPart(lazy)];
    if (lazy.on === 'its node' && node !== undefined) {
      return this.#nodes.has(node) ? [lazyPart(lazy, node)] : [];
    }
    this.#begun.add(lazy);
    return [...this.#nodes.keys()].map((each) => lazyPart(lazy, each));
  }
}

/** Returns a Pod's node, or '' if it is unscheduled or the object is not a
 *  Pod. */
function nodeOf(object: ApiObject): string {
  return (object as Partial<v1.Pod>).spec?.nodeName ?? '';
}
