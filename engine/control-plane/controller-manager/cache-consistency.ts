// Tracks a controller's own writes until they appear in its informer caches. A
// sync before then would mix old and new objects. For example, it could see
// Pods whose finalizers were removed after they were counted, along with a
// stale Job that has not counted them yet.
// Upstream: pkg/controller/util/consistency, enabled in 1.36. In this
// simulator, resourceVersions are compared per object.

import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject, Key } from '../../machinery/api/meta.ts';
import type { Lister } from '../../machinery/cache/informer.ts';

type Cache = Pick<Lister<ApiObject>, 'get'>;
type Write = readonly [written: ApiObject, cache: Cache];

export class OwnWrites {
  /** Writes that may not be in the caches yet, keyed by the object (such as a
   *  Job) whose sync made them. */
  readonly #unseen = new Map<Key, readonly Write[]>();

  /** Remembers a write until it appears in `cache`. */
  note(owner: Key, written: ApiObject, cache: Cache): void {
    const others = this.#unseen.get(owner) ?? [];
    this.#unseen.set(owner, [...others, [written, cache]]);
  }

  /** Whether all writes made for `owner` have reached the caches, so that
   *  `owner` may be synced. If not, the caller need not requeue `owner`,
   *  because the pending watch event will. */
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
