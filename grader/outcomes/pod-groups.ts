// Groups the Pods that the graded component creates for an owner, such as a
// ReplicaSet. They are compared as a group, because their names are random and
// any of several equivalent Pods may be deleted.

import { controllerOf } from '@clusterwright/engine';
import type { ApiObject, EntryOf, Key, v1 } from '@clusterwright/engine';
import { textOf } from './normalize-object.ts';

interface PodGroup {
  /** The group's name, such as 'pods default/web-*'. */
  readonly name: string;
  /** Each Pod's normalized JSON, by key. */
  readonly members: Map<Key, string>;
}

export interface PodGroupState {
  readonly name: string;
  /** The group as JSON, or '' if it has no Pods left. */
  readonly text: string;
  /** The normalized JSON of the Pod that just changed. */
  readonly first: string;
}

export class PodGroups {
  readonly #actor: string | undefined;
  readonly #byOwner = new Map<string, PodGroup>();
  readonly #byPod = new Map<Key, PodGroup>();

  constructor(actor: string | undefined) {
    this.#actor = actor;
  }

  has(pod: Key): boolean {
    return this.#byPod.has(pod);
  }

  /** Records a change to a Pod and returns the new state of its group, or
   *  undefined if the Pod is not in a group. */
  note(entry: EntryOf<'stored'>): PodGroupState | undefined {
    const { resource, key, after } = entry;
    if (resource !== 'pods') return undefined;
    const crew = this.#byPod.get(key) ?? this.#joined(entry);
    if (crew === undefined) return undefined;
    const { name, members } = crew;
    const first = after === undefined ? '' : memberText(after);
    if (after === undefined) members.delete(key);
    else members.set(key, first);
    const each = [...members.values()].sort()
      .map((text) => JSON.parse(text) as unknown);
    const text = each.length === 0 ? ''
      : JSON.stringify({ count: each.length, each });
    return { name, text, first };
  }

  #joined(
    { key, before, after, by }: EntryOf<'stored'>,
  ): PodGroup | undefined {
    const isMade = this.#actor !== undefined && by === this.#actor
      && before === undefined;
    const owner = isMade && after !== undefined
      ? controllerOf(after) : undefined;
    if (after === undefined || owner === undefined) return undefined;
    const { namespace } = after.metadata;
    const name = `pods ${namespace}/${owner.name}-*`;
    const crew = this.#byOwner.get(name) ?? { name, members: new Map() };
    this.#byOwner.set(name, crew);
    this.#byPod.set(key, crew);
    return crew;
  }
}

/** Returns a Pod's normalized JSON without its name and node. */
function memberText(object: ApiObject): string {
  const { metadata, spec } = object as v1.Pod;
  return textOf({
    ...object, metadata: without(metadata, ['name', 'generateName']),
    spec: without(spec, ['nodeName']),
  } as ApiObject);
}

function without(object: object, names: readonly string[]): object {
  return Object.fromEntries(Object.entries(object)
    .filter(([name]) => !names.includes(name)));
}
