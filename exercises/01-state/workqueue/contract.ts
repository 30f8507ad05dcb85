// The types for queue.ts. Informer handlers add keys to the queue, and a
// controller's workers take them.

import type { Key, Millis, Timer } from '#engine';

/** Virtual time. It stands still while your code runs. */
export interface Clock {
  /** Milliseconds since the cluster started. */
  now(): Millis;
  /** Calls `run` once after `ms`, unless the timer is canceled first. */
  after(ms: Millis, run: () => void): Timer;
}

/** A queue of the keys of objects to reconcile. A key is any non-empty string,
 *  such as 'ferry/web' or a node's name. */
export interface Workqueue {
  /** Requests that a worker process the key. */
  add(key: Key): void;
  /** Returns the next key, waiting for one if none is ready. That worker then
   *  holds the key until it calls `done`. Many workers may wait at once. */
  get(): Promise<Key>;
  /** Marks the key as processed. Workers call it exactly once for each key that
   *  they got, and for no other key. */
  done(key: Key): void;
  /** Like `add`, but after a delay of `ms`. */
  addAfter(key: Key, ms: Millis): void;
  /** Like `addAfter`, with a delay that doubles on each call for the key.
   *  Workers call it before `done` when processing the key has failed. */
  addRateLimited(key: Key): void;
  /** Resets the key's delay for `addRateLimited`. Workers call it before `done`
   *  when processing the key has succeeded. */
  forget(key: Key): void;
}

/** What your file must export. */
export interface Learner {
  /** Creates an empty queue. Each controller has its own. */
  createQueue(clock: Clock): Workqueue;
}
