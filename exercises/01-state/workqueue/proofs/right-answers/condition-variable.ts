// Workers wait for a signal and then check again, as with client-go's condition
// variable. Outdated timers still fire, but do nothing.

import type { Key, Millis } from '#engine';
import type { Clock, Workqueue } from '../../contract.ts';

export function createQueue(clock: Clock): Workqueue {
  const line = new Set<Key>();
  /** Keys being processed, and whether each was added again meanwhile. */
  const taken = new Map<Key, boolean>();
  const dueAt = new Map<Key, Millis>();
  const failures = new Map<Key, number>();
  const sleepers: (() => void)[] = [];
  const queue: Workqueue = {
    add(key) {
      if (taken.has(key)) taken.set(key, true);
      else line.add(key);
      for (const wake of sleepers.splice(0)) wake();
    },
    async get() {
      while (line.size === 0) {
        await new Promise<void>((wake) => sleepers.push(wake));
      }
      const [key] = line;
      line.delete(key!);
      taken.set(key!, false);
      return key!;
    },
    done(key) {
      const isDirty = taken.get(key);
      taken.delete(key);
      if (isDirty) queue.add(key);
    },
    addAfter(key, ms) {
      if (ms <= 0) return queue.add(key);
      const at = clock.now() + ms;
      if (at >= (dueAt.get(key) ?? Infinity)) return;
      dueAt.set(key, at);
      clock.after(ms, () => {
        if (dueAt.get(key) !== at) return;
        dueAt.delete(key);
        queue.add(key);
      });
    },
    addRateLimited(key) {
      const before = failures.get(key) ?? 0;
      failures.set(key, before + 1);
      queue.addAfter(key, Math.min(5 << Math.min(before, 18), 1e6));
    },
    forget: (key) => void failures.delete(key),
  };
  return queue;
}
