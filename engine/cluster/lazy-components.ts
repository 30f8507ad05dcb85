// Late parts: components that start with the first object that they look after,
// so that a cluster without such objects pays nothing for them.

import type { ApiObject } from '../machinery/api/meta.ts';
import type * as v1 from '../machinery/api/v1.ts';
import type { StoredEntry } from '../machinery/contract/journal.ts';
import { latePart } from './slots.ts';
import type { LatePart, Part } from './slots.ts';

export class LateParts {
  readonly #all: readonly LatePart[];
  readonly #nodes: ReadonlyMap<string, unknown>;
  /** Parts of every node that have begun, so that a new node gets them too. */
  readonly #begun = new Set<LatePart>();

  /** `nodes` has the cluster's machines by name, and grows with it. */
  constructor(all: readonly LatePart[], nodes: ReadonlyMap<string, unknown>) {
    this.#all = all;
    this.#nodes = nodes;
  }

  /** Gives the parts that a write calls for; some may be there already. */
  calledBy({ resource, after }: StoredEntry): readonly Part[] | undefined {
    let parts: Part[] | undefined;
    for (const late of this.#all) {
      if (late.resource !== resource || after === undefined) continue;
      if (this.#begun.has(late) || late.isFor?.(after) === false) continue;
      (parts ??= []).push(...this.#begin(late, nodeOf(after)));
    }
    return parts;
  }

  /** Gives the parts of nodes that a name stands for: 'kube-proxy' or
   *  'kube-proxy/node-1'. Whoever crashes or replaces one needs it now. */
  named(name: string): readonly Part[] {
    const [slot, node] = name.split('/');
    const late = this.#all.find((each) => each.name === slot);
    if (late?.on === undefined || this.#begun.has(late)) return [];
    return this.#begin(late, node);
  }

  /** Gives the parts that a node has from its beginning. */
  ofNewNode(node: string): readonly Part[] {
    return [...this.#begun].map((late) => latePart(late, node));
  }

  #begin(late: LatePart, node: string | undefined): readonly Part[] {
    if (late.on === undefined) return [latePart(late)];
    if (late.on === 'its node' && node !== undefined) {
      return this.#nodes.has(node) ? [latePart(late, node)] : [];
    }
    this.#begun.add(late);
    return [...this.#nodes.keys()].map((each) => latePart(late, each));
  }
}

/** Gives the node of a Pod; '' if it has none, or if the object is no Pod. */
function nodeOf(object: ApiObject): string {
  return (object as Partial<v1.Pod>).spec?.nodeName ?? '';
}
