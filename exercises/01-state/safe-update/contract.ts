// The types for turnstile.ts, which counts ferry passengers in a ConfigMap.

import type {
  Call, ComponentContext, Key, New, Patch, PatchOptions, v1,
} from '#engine';

/** A client for ConfigMaps. Await each request. It fails with an ApiError,
 *  which you can classify with `isConflict` and similar functions from
 *  #engine. */
export interface ConfigMaps {
  /** Reads the latest state of a ConfigMap, such as 'ferry/passengers'. The
   *  result is frozen. */
  get(key: Key): Call<v1.ConfigMap>;
  /** Replaces the whole object, and returns it as stored. If its
   *  `metadata.resourceVersion` is set and is not the latest, the request fails
   *  with Conflict and nothing is written. */
  update(object: New<v1.ConfigMap>): Call<v1.ConfigMap>;
  /** Changes some fields: `{ merge: { data: { a: '1' } } }`. If the patch sets
   *  `metadata.resourceVersion`, the server checks it as in an update. */
  patch(key: Key, patch: Patch, options?: PatchOptions): Call<v1.ConfigMap>;
}

/** The context that `addPassenger` receives. Wait with `await
 *  ctx.clock.sleep(ms)`. `ctx.random.next()` returns a number between 0 and
 *  1. */
export interface Context
  extends Pick<ComponentContext, 'clock' | 'random' | 'log'> {
  readonly client: { readonly configMaps: ConfigMaps };
}

/** What your file must export. */
export interface Learner {
  /** Counts one passenger, and returns the count that it stored. This function
   *  is called once for each passenger, often while other calls are still
   *  running. */
  addPassenger(ctx: Context): Promise<number>;
}
