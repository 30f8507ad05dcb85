// Watches an object until it meets a condition.
// Upstream: client-go/tools/watch UntilWithSync.

import type { Process } from '../kernel/process.ts';
import type { ApiObject, Millis } from '../machinery/api/meta.ts';
import { Signal } from '../machinery/base/signal.ts';
import { UsageError } from './errors.ts';
import type { Invocation } from './invocation.ts';
import type { Target } from './targets.ts';

/** Returns the object as soon as `isSo` returns true for it. Throws a
 *  UsageError if the object is deleted or `limitMs` elapses. A `limitMs` of 0
 *  means no limit. */
export function* until<T extends ApiObject>(
  { client, clock }: Invocation,
  { resource, name, key }: Target,
  isSo: (object: T) => boolean,
  limitMs: Millis,
): Process<T> {
  const objects = client.resource<ApiObject>(resource);
  const first = yield* objects.get(key);
  const { namespace, resourceVersion } = first.metadata;
  let latest: ApiObject | undefined = first;
  let isLate = false;
  const news = new Signal();
  const timer = limitMs > 0 ? clock.after(limitMs, () => {
    isLate = true;
    news.fire();
  }) : undefined;
  const watch = objects.watch({
    fieldSelector: `metadata.name=${name}`, resourceVersion,
    ...(namespace !== undefined && { namespace }),
  }, (batch) => {
    for (const { type, object } of batch) {
      if (latest === undefined || isSo(latest as T)) break;
      if (type === 'DELETED') latest = undefined;
      else if (type !== 'BOOKMARK' && type !== 'ERROR') latest = object;
    }
    news.fire();
  });
  try {
    for (;;) {
      if (latest === undefined) throw new UsageError('object has been deleted');
      if (isSo(latest as T)) return latest as T;
      if (isLate) throw new UsageError('timed out waiting for the condition');
      yield* news.wait();
    }
  } finally {
    watch.stop();
    timer?.cancel();
  }
}
