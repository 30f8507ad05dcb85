// A state machine in which each state returns the next. It reads a watch
// without `for await`, requests the next event before processing the current
// one, and caches copies of the objects.

import { isExpired, keyOf } from '#engine';
import type { ApiObject, Key, ResourceVersion } from '#engine';
import type { Handlers, InformerContext, ListWatch } from '../../contract.ts';

interface State {
  (): Promise<State>;
}

export async function runInformer<T extends ApiObject>(
  source: ListWatch<T>, cache: Map<Key, T>, handlers: Handlers<T>,
  ctx: InformerContext,
): Promise<never> {
  let version: ResourceVersion | undefined;
  const take = (key: Key, object: T | undefined, last?: T): void => {
    const before = cache.get(key);
    if (object === undefined) {
      cache.delete(key);
      return handlers.onDelete(last ?? before!);
    }
    if (JSON.stringify(before) === JSON.stringify(object)) return;
    cache.set(key, { ...object });
    if (before === undefined) handlers.onAdd(object);
    else handlers.onUpdate(before, object);
  };
  const waiting = (next: State): State => () => ctx.backOff().then(() => next);
  const listing: State = () => source.list().then((list) => {
    const listed = new Map(list.items.map((each) => [keyOf(each), each]));
    for (const key of new Set([...listed.keys(), ...cache.keys()])) {
      take(key, listed.get(key));
    }
    if (version === undefined) handlers.onSynced();
    version = list.resourceVersion;
    return watching;
  }, () => waiting(listing));
  const failed = (error: unknown): State =>
    waiting(isExpired(error) ? listing : watching);
  const read = async (): Promise<State> => {
    const events = source.watch(version!)[Symbol.asyncIterator]();
    for (let next = events.next(); ;) {
      const result = await next;
      if (result.done === true) return watching;
      const event = result.value;
      if (event.type === 'ERROR') return failed(event.error);
      next = events.next();
      version = event.object.metadata.resourceVersion;
      if (event.type === 'BOOKMARK') continue;
      const { type, object } = event;
      take(keyOf(object), type === 'DELETED' ? undefined : object, object);
    }
  };
  const watching: State = () => read().catch(failed);
  for (let state = listing; ;) state = await state();
}
