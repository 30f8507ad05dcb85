// Three layers, as in client-go: a plain queue, a delaying queue and a
// rate-limiting queue. Workers line up on a single chain of promises.

import type { Key, Millis } from '#engine';
import type { Clock, Workqueue } from '../../contract.ts';

type Plain = Pick<Workqueue, 'add' | 'get' | 'done'>;
type Delaying = Plain & Pick<Workqueue, 'addAfter'>;

function plain(): Plain {
  const line: Key[] = [];
  const [dirty, taken] = [new Set<Key>(), new Set<Key>()];
  let wake = (): void => {};
  let last: Promise<unknown> = Promise.resolve();
  const join = (key: Key): void => {
    line.push(key);
    wake();
  };
  const take = async (): Promise<Key> => {
    if (line.length === 0) await new Promise<void>((go) => (wake = go));
    const key = line.shift()!;
    dirty.delete(key);
    taken.add(key);
    return key;
  };
  return {
    add(key) {
      if (!dirty.has(key) && !taken.has(key)) join(key);
      dirty.add(key);
    },
    get: () => (last = last.then(take)) as Promise<Key>,
    done(key) {
      if (taken.delete(key) && dirty.has(key)) join(key);
    },
  };
}

function delaying(inner: Plain, clock: Clock): Delaying {
  const wishes = new Map<Key, { readonly at: Millis }>();
  return {
    ...inner,
    addAfter(key, ms) {
      if (ms <= 0) return inner.add(key);
      const wish = { at: clock.now() + ms };
      if ((wishes.get(key)?.at ?? Infinity) <= wish.at) return;
      wishes.set(key, wish);
      clock.after(ms, () => {
        if (wishes.get(key) === wish && wishes.delete(key)) inner.add(key);
      });
    },
  };
}

export function createQueue(clock: Clock): Workqueue {
  const inner = delaying(plain(), clock);
  const failures = new Map<Key, number>();
  return {
    ...inner,
    addRateLimited(key) {
      const before = failures.get(key) ?? 0;
      failures.set(key, before + 1);
      inner.addAfter(key, before > 17 ? 1_000_000 : 5 * (1 << before));
    },
    forget: (key) => void failures.delete(key),
  };
}
