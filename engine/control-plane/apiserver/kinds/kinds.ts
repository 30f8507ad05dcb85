// The set of kinds that one API server serves, with lookup by group, version
// and plural name.
// Upstream: the API groups that a server installs, and its scheme.

import { RESOURCES } from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import * as builtIn from './index.ts';
import type { Kind } from './kind.ts';

export class Kinds {
  /** All kinds, in the order in which `kubectl api-resources` prints them. */
  readonly all: readonly Kind[];
  /** The built-in kinds whose objects are stored. This excludes review kinds
   *  such as TokenReview. */
  readonly stored: readonly Kind[];
  /** The kinds by plural name. Nearly every name belongs to just one kind. */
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

  /** Returns the matching kind, or undefined if this server does not serve
   *  it. */
  find(group: string, version: string, plural: string): Kind | undefined {
    return this.#byPlural.get(plural)?.find(({ resource }) =>
      resource.group === group && resource.version === version);
  }

  /** Returns a new set with the `custom` kinds added after the existing
   *  ones. */
  with(custom: readonly Kind[]): Kinds {
    return new Kinds([...this.all, ...custom]);
  }

  /** Returns the kind of a built-in resource, which every server serves. */
  of({ group, version, resource }: Resource): Kind {
    return this.find(group, version, resource)!;
  }
}

/** Every kind except those that CustomResourceDefinitions add. */
export const BUILT_IN_KINDS = new Kinds(Object.values(builtIn));
