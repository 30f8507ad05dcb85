// Nested loops, as in client-go's reflector. The outer loop lists, and the
// inner loop watches until an error requires a new list.

import { ApiError, keyOf } from '#engine';
import type { ApiObject, Key, ResourceVersion } from '#engine';
import type { Handlers, InformerContext, ListWatch } from '../../contract.ts';

export async function runInformer<T extends ApiObject>(
  source: ListWatch<T>, cache: Map<Key, T>, handlers: Handlers<T>,
  ctx: InformerContext,
): Promise<never> {
  let synced: (() => void) | undefined = handlers.onSynced;
  const store = (object: T): void => {
    const old = cache.get(keyOf(object));
    cache.set(keyOf(object), object);
    if (old === undefined) handlers.onAdd(object);
    else if (old.metadata.resourceVersion !== object.metadata.resourceVersion) {
      handlers.onUpdate(old, object);
    }
  };
  const drop = (object: T): void => {
    cache.delete(keyOf(object));
    handlers.onDelete(object);
  };
  const follow = async (from: ResourceVersion): Promise<never> => {
    for (let version = from; ;) {
      try {
        for await (const event of source.watch(version)) {
          if (event.type === 'ERROR') throw event.error;
          version = event.object.metadata.resourceVersion;
          if (event.type === 'BOOKMARK') continue;
          (event.type === 'DELETED' ? drop : store)(event.object);
        }
      } catch (error) {
        const { code } = error as ApiError;
        if (code !== 503 && code !== 429) throw error;
        await ctx.backOff();
      }
    }
  };
  for (;;) {
    try {
      const list = await source.list();
      const gone = new Map(cache);
      for (const object of list.items) {
        gone.delete(keyOf(object));
        store(object);
      }
      gone.forEach((object) => drop(object));
      synced?.();
      synced = undefined;
      await follow(list.resourceVersion);
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
    }
    await ctx.backOff();
  }
}
