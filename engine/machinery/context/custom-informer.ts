// Informers whose cache is maintained by custom code, such as a learner's. A
// component reads the cache and receives events as it does with the built-in
// informers.
// Upstream: client-go/tools/cache/shared_informer.go, without its reflector.
// Here, each list or index lookup scans the whole cache.

import { Pending } from '../../kernel/call.ts';
import type { ApiObject, Key } from '../api/meta.ts';
import type { Resource } from '../api/resource.ts';
import { Cache } from '../cache/cache.ts';
import type { Index, Narrowing } from '../cache/cache.ts';
import type { Clock, ComponentContext, ListOptions }
  from '../contract/component.ts';
import { informerName } from './context.ts';
import type { Informer } from '../cache/informer.ts';

/** The state of one informer that the custom code has to maintain. */
export interface CustomInformerSpec<T extends ApiObject> {
  /** The informer's name in the simulation's event log, such as 'pods' or 'pods
   *  in ferry'. */
  readonly name: string;
  readonly resource: Resource<T>;
  readonly options: ListOptions;
  readonly cache: Map<Key, T>;
  /** Callbacks that notify the component. The component's workers do not start
   *  until `onSynced` is called. */
  readonly handlers: {
    readonly onAdd: (object: T) => void;
    readonly onUpdate: (before: T, after: T) => void;
    readonly onDelete: (object: T) => void;
    readonly onSynced: () => void;
  };
}

/** Keeps one informer's cache up to date for as long as the component runs. */
export type KeepInformer =
  (kept: CustomInformerSpec<ApiObject>) => ReturnType<Spawned>;
type Spawned = Parameters<ComponentContext['spawn']>[1];

/** Returns a copy of `ctx` whose informers are maintained by `keep`. */
export function withCustomInformers(
  ctx: ComponentContext, keep: KeepInformer,
): ComponentContext {
  const informers = new Map<string, CustomInformer<ApiObject>>();
  return {
    ...ctx,
    informer<T extends ApiObject>(resource: Resource<T>, options = {}) {
      const name = informerName(resource, options);
      let informer = informers.get(name);
      if (informer === undefined) {
        informer = new CustomInformer(ctx.clock);
        informers.set(name, informer);
        const { cache, handlers } = informer;
        ctx.spawn(`informer ${name}`, () =>
          keep({ name, resource, options, cache, handlers }));
      }
      return informer as unknown as Informer<T>;
    },
    reconcile(queue, workers, reconcile) {
      ctx.spawn('waiting for caches', function* () {
        // Wait a tick, because the component may still create more informers.
        yield* ctx.clock.sleep(0);
        for (const { synced } of informers.values()) yield* synced;
        ctx.reconcile(queue, workers, reconcile);
      });
    },
  };
}

class CustomInformer<T extends ApiObject> implements Informer<T> {
  readonly cache = new Map<Key, T>();
  readonly synced =
    new Pending<void>({ resume: (run) => run(), failed: () => {} });
  readonly handlers: CustomInformerSpec<T>['handlers'] = {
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

  /** Does nothing. `mayWait` only permits delaying the handlers, and calling
   *  them without delay is always correct. */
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
    // Replay existing objects later, once the caller has finished registering.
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
