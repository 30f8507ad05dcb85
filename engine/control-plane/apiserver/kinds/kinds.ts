// The kinds that one server serves, and how requests find theirs.
// Upstream: the API groups that a server installs, and its scheme.

import { RESOURCES } from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import * as builtIn from './index.ts';
import type { Kind } from './kind.ts';

export class Kinds {
  /** In the order in which `kubectl api-resources` prints them. */
  readonly all: readonly Kind[];
  /** Kinds that every client knows and whose objects are stored, unlike
   *  reviews. */
  readonly stored: readonly Kind[];
  /** Nearly every plural is one kind's alone. */
  readonly #byPlural = new Map<string, readonly Kind[]>();

  constructor(kinds: readonly Kind[]) {
    const place = ({ resource }: Kind): number => {
      const index = RESOURCES.indexOf(resource);
      return index < 0 ? Infinity : index;
    };
    this.all = [...kinds].sort((a, b) => (place(a) < place(b) ? -1
      : Number(place(a) > place(b))));
    this.stored = this.all.filter(({ answer, resource }) =>
      !answer && RESOURCES.includes(resource));
    for (const { resource: { resource: plural } } of this.all) {
      this.#byPlural.set(plural, this.all.filter(({ resource }) =>
        resource.resource === plural));
    }
  }

  /** Undefined if nobody serves it. */
  find(group: string, version: string, plural: string): Kind | undefined {
    return this.#byPlural.get(plural)?.find(({ resource }) =>
      resource.group === group && resource.version === version);
  }

  /** These and `custom` ones, which stand last. */
  with(custom: readonly Kind[]): Kinds {
    return new Kinds([...this.all, ...custom]);
  }

  /** The kind of a resource that every server has. */
  of({ group, version, resource }: Resource): Kind {
    return this.find(group, version, resource)!;
  }
}

/** Every kind except those that CustomResourceDefinitions add. */
export const BUILT_IN_KINDS = new Kinds(Object.values(builtIn));
