// Overlays an informer's cache with the component's own writes, so that a write
// is visible at once, before its watch event arrives.
// Upstream: pkg/scheduler/util/assumecache, and storeObjectUpdate in
// pkg/controller/volume/persistentvolume. The rules match upstream's.

import { keyOf } from '../api/key.ts';
import type { ApiObject, Key } from '../api/meta.ts';
import type { Informer } from './informer.ts';

export class AssumeCache<T extends ApiObject> {
  readonly #informer: Informer<T>;
  readonly #ahead = new Map<Key, T>();

  constructor(informer: Informer<T>) {
    this.#informer = informer;
  }

  get(key: Key): T | undefined {
    const seen = this.#informer.get(key);
    const ahead = this.#ahead.get(key);
    if (ahead === undefined) return seen;
    if (seen !== undefined && versionOf(seen) <= versionOf(ahead)) return ahead;
    this.#ahead.delete(key);
    return seen;
  }

  list(): readonly T[] {
    const seen = this.#informer.list();
    if (this.#ahead.size === 0) return seen;
    return seen.map((object) => this.get(keyOf(object))!);
  }

  /** Caches this version of the object until the informer sees a newer one. */
  put(object: T): void {
    this.#ahead.set(keyOf(object), object);
  }

  /** Undoes `put` for an object that was not written after all. */
  takeBack(object: T): void {
    const key = keyOf(object);
    if (this.#ahead.get(key) === object) this.#ahead.delete(key);
  }
}

function versionOf({ metadata }: ApiObject): number {
  return Number(metadata.resourceVersion);
}
