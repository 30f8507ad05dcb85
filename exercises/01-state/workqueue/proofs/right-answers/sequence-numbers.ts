// Gives each queued key a sequence number. A zero-delay timer hands out keys
// once all calls at the current instant have been made.

import type { Key, Millis, Timer } from '#engine';
import type { Clock, Workqueue } from '../../contract.ts';

interface Item {
  ticket?: number;
  isTaken?: boolean;
  isDirty?: boolean;
  due?: { readonly at: Millis; readonly timer: Timer };
  wait?: Millis;
}

export function createQueue({ now, after }: Clock): Workqueue {
  const items = new Map<Key, Item>();
  const byTicket = new Map<number, Key>();
  const workers: ((key: Key) => void)[] = [];
  let [drawn, called] = [0, 0];
  const itemOf = (key: Key): Item =>
    items.get(key) ?? items.set(key, {}).get(key)!;

  function serve(): void {
    for (; called < drawn && workers.length > 0; called += 1) {
      const key = byTicket.get(called)!;
      byTicket.delete(called);
      Object.assign(itemOf(key), { isTaken: true, isDirty: false });
      delete itemOf(key).ticket;
      workers.shift()!(key);
    }
  }

  function update(key: Key, change: Item): void {
    const item = Object.assign(itemOf(key), change);
    if (!item.isDirty || item.isTaken || item.ticket !== undefined) return;
    item.ticket = drawn;
    byTicket.set(drawn, key);
    drawn += 1;
    after(0, serve);
  }

  const add = (key: Key): void => update(key, { isDirty: true });

  function addAfter(key: Key, ms: Millis): void {
    const item = itemOf(key);
    if (ms <= 0) return add(key);
    if (item.due !== undefined && item.due.at < now() + ms) return;
    item.due?.timer.cancel();
    const timer = after(ms, () => {
      delete item.due;
      add(key);
    });
    item.due = { at: now() + ms, timer };
  }

  return {
    add, addAfter,
    get: () => new Promise((resolve) => {
      workers.push(resolve);
      after(0, serve);
    }),
    done: (key) => update(key, { isTaken: false }),
    addRateLimited(key) {
      const { wait = 5 } = itemOf(key);
      itemOf(key).wait = 2 * wait;
      addAfter(key, Math.min(wait, 1_000_000));
    },
    forget: (key) => void delete itemOf(key).wait,
  };
}
