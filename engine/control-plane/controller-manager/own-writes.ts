// Writes of a controller that its caches do not show yet. A pass in that time
// would see old and new objects side by side: a Job that has not counted its
// Pods, and Pods that were let go because it has.
// Upstream: pkg/controller/util/consistency, which 1.36 turned on. Different:
// versions are held against each other object by object.

import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject, Key } from '../../machinery/api/meta.ts';
import type { Lister } from '../../machinery/cache/informer.ts';

type Cache = Pick<Lister<ApiObject>, 'get'>;
type Write = readonly [written: ApiObject, cache: Cache];

export class OwnWrites {
  /** Writes by the owner for which they were done. */
  readonly #unseen = new Map<Key, readonly Write[]>();

  /** Remembers a write until `cache` shows it. */
  note(owner: Key, written: ApiObject, cache: Cache): void {
    const others = this.#unseen.get(owner) ?? [];
    this.#unseen.set(owner, [...others, [written, cache]]);
  }

  /** Tells whether a pass over the owner may begin. If not, no other call for
   *  one is needed: the change that is still to come wakes the controller. */
  areSeen(owner: Key): boolean {
    const unseen = (this.#unseen.get(owner) ?? []).filter(isUnseen);
    if (unseen.length > 0) this.#unseen.set(owner, unseen);
    else this.#unseen.delete(owner);
    return unseen.length === 0;
  }
}

function isUnseen([{ metadata }, cache]: Write): boolean {
  const seen = cache.get(keyOf({ metadata }))?.metadata;
  return seen?.uid === metadata.uid
    && Number(seen.resourceVersion) < Number(metadata.resourceVersion);
}
