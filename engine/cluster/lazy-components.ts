// Late parts: components that start with the first object that they look after,
// so that a cluster without such objects pays nothing for them.

import type { ApiObject } from '../machinery/api/meta.ts';
import type * as v1 from '../machinery/api/v1.ts';
import type { StoredEntry } from '../machinery/contract/journal.ts';
import { lazyPart } from './slots.ts';
import type { LazyComponent, Part } from './slots.ts';

export class LazyComponents {
  readonly #all: readonly LazyComponent[];
  readonly #nodes: ReadonlyMap<string, unknown>;
  /** Parts of every node that have begun, so that a new node gets them too. */
  readonly #begun = new Set<LazyComponent>();

  /** `nodes` has the cluster's machines by name, and grows with it. */
  constructor(
    all: readonly LazyComponent[],
    nodes: ReadonlyMap<string, unknown>,
  ) {
    this.#all = all;
    this.#nodes = nodes;
  }

  /** Gives the parts that a write calls for; some may be there already. */
  calledBy({ resource, after }: StoredEntry): readonly Part[] | undefined {
    let parts: Part[] | undefined;
    for (const lazy of this.#all) {
      if (lazy.resource !== resource || after === undefined) continue;
      if (this.#begun.has(lazy) || lazy.isFor?.(after) === false) continue;
      (parts ??= []).push(...this.#begin(lazy, nodeOf(after)));
    }
    return parts;
  }

  /** Gives the parts of nodes that a name stands for: 'kube-proxy' or
   *  'kube-proxy/node-1'. Whoever crashes or replaces one needs it now. */
  named(name: string): readonly Part[] {
    const [slot, node] = name.split('/');
    const lazy = this.#all.find((each) => each.name === slot);
    if (lazy?.on === undefined || this.#begun.has(lazy)) return [];
    return this.#begin(lazy, node);
  }

  /** Gives the parts that a node has from its beginning. */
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

/** Gives the node of a Pod; '' if it has none, or if the object is no Pod. */
function nodeOf(object: ApiObject): string {
  return (object as Partial<v1.Pod>).spec?.nodeName ?? '';
}
