// Separates the reflector from the informer, as client-go does. The reflector
// turns lists and watches into a stream of deltas, and the informer applies the
// deltas one by one.

import { ApiError, isExpired, keyOf } from '#engine';
import type { ApiObject, Key, ResourceVersion } from '#engine';
import type {
  Change, Handlers, InformerContext, ListWatch,
} from '../../contract.ts';

type Delta<T> = Change<T> | { readonly type: 'LISTED' };

export async function runInformer<T extends ApiObject>(
  source: ListWatch<T>, cache: Map<Key, T>, handlers: Handlers<T>,
  ctx: InformerContext,
): Promise<never> {
  let hasSynced = false;
  for await (const delta of reflect(source, cache, ctx)) {
    if (delta.type === 'LISTED') {
      if (!hasSynced) handlers.onSynced();
      hasSynced = true;
      continue;
    }
    const { type, object } = delta;
    const before = cache.get(keyOf(object));
    if (type === 'DELETED') cache.delete(keyOf(object));
    else cache.set(keyOf(object), object);
    if (type === 'DELETED') handlers.onDelete(object);
    else if (type === 'ADDED') handlers.onAdd(object);
    else handlers.onUpdate(before!, object);
  }
  throw new Error('the deltas have ended');
}

async function* reflect<T extends ApiObject>(
  source: ListWatch<T>, known: ReadonlyMap<Key, T>, ctx: InformerContext,
): AsyncGenerator<Delta<T>> {
  for (let version: ResourceVersion | undefined; ;) {
    try {
      if (version === undefined) {
        const list = await source.list();
        yield* deltasTo(list.items, known);
        version = list.resourceVersion;
      }
      for await (const event of source.watch(version)) {
        if (event.type === 'ERROR') throw event.error;
        version = event.object.metadata.resourceVersion;
        if (event.type !== 'BOOKMARK') yield event;
      }
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      await ctx.backOff();
      if (isExpired(error)) version = undefined;
    }
  }
}

function deltasTo<T extends ApiObject>(
  items: readonly T[], known: ReadonlyMap<Key, T>,
): Delta<T>[] {
  const deltas: Delta<T>[] = [];
  for (const object of items) {
    const version = known.get(keyOf(object))?.metadata.resourceVersion;
    if (version === object.metadata.resourceVersion) continue;
    deltas.push({ type: version === undefined ? 'ADDED' : 'MODIFIED', object });
  }
  for (const [key, object] of known) {
    if (items.some((each) => keyOf(each) === key)) continue;
    deltas.push({ type: 'DELETED', object });
  }
  return [...deltas, { type: 'LISTED' }];
}
