// The types for informer.ts. An informer caches all objects of one kind and
// notifies a controller of changes.

import type { ApiError, ApiObject, Key, ResourceVersion } from '#engine';

/** All objects of one kind at one moment. */
export interface Listed<T> {
  /** The objects, in any order. Each list returns new copies. */
  readonly items: readonly T[];
  /** The version of the whole list. It may be later than every item's
   *  version. */
  readonly resourceVersion: ResourceVersion;
}

/** A change to one object. The object's `resourceVersion` is the version at
 *  which the change happened. */
export interface Change<T> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
  /** The object after the change. For DELETED, its last state. */
  readonly object: T;
}

/** Reports the version that a watch has reached, although no object changed. */
export interface Bookmark {
  readonly type: 'BOOKMARK';
  readonly object: {
    readonly metadata: { readonly resourceVersion: ResourceVersion };
  };
}

/** The last event of a watch that the server cannot continue. */
export interface WatchError {
  readonly type: 'ERROR';
  readonly error: ApiError;
}

export type Event<T> = Change<T> | Bookmark | WatchError;

/** The API server's list and watch requests for one kind. */
export interface ListWatch<T> {
  /** Reads the latest state. Fails with an ApiError. */
  list(): Promise<Listed<T>>;
  /** Yields each change after the given version once and in order, for use with
   *  `for await`. The watch ends normally when it times out, ends with an ERROR
   *  event, or throws an ApiError. It throws right away if the request is
   *  rejected, and later if the connection breaks. */
  watch(after: ResourceVersion): AsyncIterable<Event<T>>;
}

/** The controller's event handlers. They read the cache, return immediately and
 *  never throw. */
export interface Handlers<T> {
  readonly onAdd: (object: T) => void;
  /** `before` is the object that was in the cache before the change. */
  readonly onUpdate: (before: T, after: T) => void;
  readonly onDelete: (object: T) => void;
  /** Lets the controller start working. The controller must not start while the
   *  cache is still empty or half filled. */
  readonly onSynced: () => void;
}

export interface InformerContext {
  /** Waits as client-go does after a failure: about 1 s at first, and up to a
   *  minute if failures continue. */
  readonly backOff: () => Promise<void>;
  /** Writes a line to the timeline (the simulation's event log). */
  readonly log: (message: string) => void;
}

/** What your file must export. */
export interface Learner {
  /** Keeps `cache`, which starts empty, in sync with the server forever. It is
   *  called once for each kind that a controller needs, and the calls run
   *  concurrently. Objects, lists and events are frozen. */
  runInformer<T extends ApiObject>(
    source: ListWatch<T>,
    cache: Map<Key, T>,
    handlers: Handlers<T>,
    ctx: InformerContext,
  ): Promise<never>;
}
