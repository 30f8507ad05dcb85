// Replaces the whole cache on every change, and then reports the differences to
// the handlers.

import { isExpired, keyOf } from '#engine';
import type { ApiObject, Key } from '#engine';
import type { Handlers, InformerContext, ListWatch } from '../../contract.ts';

export async function runInformer<T extends ApiObject>(
  source: ListWatch<T>, cache: Map<Key, T>, handlers: Handlers<T>,
  { backOff }: InformerContext,
): Promise<never> {
  const become = (objects: readonly T[], last?: T): void => {
    const old = new Map(cache);
    cache.clear();
    for (const object of objects) cache.set(keyOf(object), object);
    for (const [key, now] of cache) {
      const was = old.get(key);
      if (was === undefined) handlers.onAdd(now);
      else if (was.metadata.resourceVersion !== now.metadata.resourceVersion) {
        handlers.onUpdate(was, now);
      }
    }
    for (const [key, was] of old) {
      if (!cache.has(key)) handlers.onDelete(last ?? was);
    }
  };
  for (let lists = 0, version = ''; ;) {
    let failure: unknown;
    try {
      if (version === '') {
        const list = await source.list();
        become(list.items);
        version = list.resourceVersion;
        lists += 1;
        if (lists === 1) handlers.onSynced();
      }
      for await (const event of source.watch(version)) {
        if (event.type === 'ERROR') {
          failure = event.error;
          continue;
        }
        version = event.object.metadata.resourceVersion;
        if (event.type === 'BOOKMARK') continue;
        const others = [...cache.values()].filter((each) =>
          keyOf(each) !== keyOf(event.object));
        if (event.type === 'DELETED') become(others, event.object);
        else become([...others, event.object]);
      }
    } catch (error) {
      failure = error;
    }
    if (failure === undefined) continue;
    if (isExpired(failure)) version = '';
    await backOff();
  }
}
