// Tracks a controller's writes until its informer caches show them. A sync
// before then would mix old and new objects, such as a Job that has not counted
// its Pods and Pods whose finalizers were removed because it has.
// Upstream: pkg/controller/util/consistency, enabled in 1.36. Here,
// resourceVersions are compared per object.

import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject, Key } from '../../machinery/api/meta.ts';
import type { Lister } from '../../machinery/cache/informer.ts';

type Cache = Pick<Lister<ApiObject>, 'get'>;
type Write = readonly [written: ApiObject, cache: Cache];

export class OwnWrites {
  /** Writes that the caches may not show yet, keyed by the owner whose sync
   *  made them. */
  readonly #unseen = new Map<Key, readonly Write[]>();

  /** Remembers a write until `cache` shows it. */
  note(owner: Key, written: ApiObject, cache: Cache): void {
    const others = this.#unseen.get(owner) ?? [];
    this.#unseen.set(owner, [...others, [written, cache]]);
  }

  /** Whether the caches show all writes for `owner`, so that it may be synced.
   *  If not, there is no need to requeue, because the pending watch event will
   *  do so. */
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
