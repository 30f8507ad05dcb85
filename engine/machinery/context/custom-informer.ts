// Informers whose cache somebody else keeps: a component reads that cache and
// hears of its changes as it does with the engine's own.
// Upstream: client-go/tools/cache/shared_informer.go, without its reflector.
// Different: lists and indexes look through the whole cache each time.

import { Pending } from '../../kernel/call.ts';
import type { ApiObject, Key } from '../api/meta.ts';
import type { Resource } from '../api/resource.ts';
import { Cache } from '../cache/cache.ts';
import type { Index, Narrowing } from '../cache/cache.ts';
import type { Clock, ComponentContext, ListOptions }
  from '../contract/component.ts';
import { informerName } from './context.ts';
import type { Informer } from '../cache/informer.ts';

/** Parts of one informer that are left to whoever keeps it. */
export interface KeptInformer<T extends ApiObject> {
  /** Name for the journal: 'pods', 'pods in ferry'. */
  readonly name: string;
  readonly resource: Resource<T>;
  readonly options: ListOptions;
  readonly cache: Map<Key, T>;
  /** Functions that tell the component. Its workers wait for `onSynced`. */
  readonly handlers: {
    readonly onAdd: (object: T) => void;
    readonly onUpdate: (before: T, after: T) => void;
    readonly onDelete: (object: T) => void;
    readonly onSynced: () => void;
  };
}

/** Keeps one informer's cache for as long as the component runs. */
export type KeepInformer =
  (kept: KeptInformer<ApiObject>) => ReturnType<Spawned>;
type Spawned = Parameters<ComponentContext['spawn']>[1];

/** Gives a context like `ctx` whose informers are kept by `keep`. */
export function withGivenInformers(
  ctx: ComponentContext, keep: KeepInformer,
): ComponentContext {
  const informers = new Map<string, GivenInformer<ApiObject>>();
  return {
    ...ctx,
    informer<T extends ApiObject>(resource: Resource<T>, options = {}) {
      const name = informerName(resource, options);
      let informer = informers.get(name);
      if (informer === undefined) {
        informer = new GivenInformer(ctx.clock);
        informers.set(name, informer);
        const { cache, handlers } = informer;
        ctx.spawn(`informer ${name}`, () =>
          keep({ name, resource, options, cache, handlers }));
      }
      return informer as unknown as Informer<T>;
    },
    reconcile(queue, workers, reconcile) {
      ctx.spawn('waiting for caches', function* () {
        // Components may ask for further informers after this call.
        yield* ctx.clock.sleep(0);
        for (const { synced } of informers.values()) yield* synced;
        ctx.reconcile(queue, workers, reconcile);
      });
    },
  };
}

class GivenInformer<T extends ApiObject> implements Informer<T> {
  readonly cache = new Map<Key, T>();
  readonly synced =
    new Pending<void>({ resume: (run) => run(), failed: () => {} });
  readonly handlers: KeptInformer<T>['handlers'] = {
    onAdd: (object) => this.#onAdd.forEach((run) => run(object)),
    onUpdate: (before, after) =>
      this.#onUpdate.forEach((run) => run(before, after)),
    onDelete: (object) => this.#onDelete.forEach((run) => run(object)),
    onSynced: () => this.synced.settle(),
  };
  readonly #clock: Clock;
  readonly #onAdd: ((object: T) => void)[] = [];
  readonly #onUpdate: ((before: T, after: T) => void)[] = [];
  readonly #onDelete: ((object: T) => void)[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get hasSynced(): boolean {
    return this.synced.isSettled;
  }

  /** Ignores the offer: to call handlers at once is right in any case. */
  mayWait(): void {}

  get(key: Key): T | undefined {
    return this.cache.get(key);
  }

  list(narrowing?: Narrowing): readonly T[] {
    const sorted = new Cache<T>();
    for (const object of this.cache.values()) sorted.put(object);
    return sorted.list(narrowing);
  }

  indexBy(valueOf: (object: T) => string | undefined): Index<T> {
    return {
      list: (value) => this.list().filter((each) => valueOf(each) === value),
    };
  }

  onAdd(run: (object: T) => void): void {
    this.#onAdd.push(run);
    const present = this.list();
    // Callers have not finished registering yet, and are told a moment later.
    if (present.length > 0) {
      this.#clock.after(0, () => present.forEach((object) => run(object)));
    }
  }

  onUpdate(run: (before: T, after: T) => void): void {
    this.#onUpdate.push(run);
  }

  onDelete(run: (object: T) => void): void {
    this.#onDelete.push(run);
  }
}
