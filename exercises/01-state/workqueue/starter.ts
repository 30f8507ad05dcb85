// The queue between a controller's informers and its workers. So far it drops
// every key, and workers wait forever.
// Real thing: client-go/util/workqueue.

import type { Key, Millis } from '#engine';
import type { Clock, Workqueue } from './contract.ts';

export function createQueue(clock: Clock): Workqueue {
  /** Keys that are ready for a worker, oldest first. */
  const ready: Key[] = [];
  /** Keys that were added since a worker last took them. */
  const dirty = new Set<Key>();
  /** Keys that workers are processing. */
  const processing = new Set<Key>();
  /** Workers that are waiting in `get`. Call one to give it a key. */
  const workers: ((key: Key) => void)[] = [];

  function add(key: Key): void {
    // TODO 1: mark the key as dirty. When does it join `ready`?
    void [key, dirty];
  }

  /** Gives ready keys to waiting workers, as long as there are both. */
  function handOut(): void {
    // TODO 2: which key is next, and what do you record about it?
    void [ready, processing];
  }

  function get(): Promise<Key> {
    return new Promise((resolve) => {
      workers.push(resolve);
      handOut();
    });
  }

  function done(key: Key): void {
    // TODO 3: what if the key was added while the worker had it?
    void key;
  }

  function addAfter(key: Key, ms: Millis): void {
    // TODO 4: add it later. What if the key is already delayed?
    void [key, ms, clock];
  }

  function addRateLimited(key: Key): void {
    // TODO 5: how long does the key wait this time? Write `forget` too.
    void key;
  }

  function forget(key: Key): void {
    void key;
  }

  return { add, get, done, addAfter, addRateLimited, forget };
}
