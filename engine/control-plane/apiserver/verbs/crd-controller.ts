// Manages the lifecycle of CustomResourceDefinitions: accepts their names,
// serves their kinds, and deletes their custom resources when a CRD is deleted.
// Upstream: the naming, establishing and finalizing controllers of
// apiextensions-apiserver, and customresource_handler.go. The conditions and
// their order match upstream's, but a single loop does the work of all three
// controllers.

import type { Process, Wait } from '../../../kernel/process.ts';
import type { Millis } from '../../../kernel/time.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import { isApiError } from '../../../machinery/api/errors.ts';
import type { CustomResourceDefinition }
  from '../../../machinery/api/apiextensionsv1.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import { Watcher } from '../cache/watcher.ts';
import { customKind } from '../kinds/custom-resource.ts';
import { CLEANUP, customResourceDefinition, hasCondition, withCondition }
  from '../kinds/custom-resource-definition.ts';
import type { Kind } from '../kinds/kind.ts';
import type { Kinds } from '../kinds/kinds.ts';
import { deleteMany } from './delete.ts';
import { withAcceptedNames } from './crd-naming.ts';
import { outcome, put, readLatest, remove } from './registry.ts';
import type { Registry, Target } from './registry.ts';

type Definition = CustomResourceDefinition;

/** How often to recheck custom resources whose deletion is blocked by a
 *  finalizer. */
const LOOK_MS: Millis = 5_000;
const RETRY_MS: Millis = 1_000;

/** Keeps the kinds that the API server serves in sync with the stored CRDs, and
 *  moves each CRD through its lifecycle. Runs from startup, but is idle while
 *  there are no CRDs. */
export function* serveDefinitions(registry: Registry): Process {
  const definitions = new Definitions(registry);
  for (;;) {
    definitions.isChanged = false;
    try {
      for (const definition of definitions.all) {
        yield* bringOn(definitions, definition);
      }
    } catch (error) {
      if (!isApiError(error)) throw error;
      definitions.lookAgain(RETRY_MS);
    }
    while (!definitions.isChanged) yield definitions.change;
  }
}

class Definitions {
  readonly registry: Registry;
  isChanged = false;
  readonly change: Wait = { subscribe: (wake) => { this.#wake = wake; } };
  /** The built-in kinds, which do not come from CRDs. */
  readonly #own: Kinds;
  #wake = (): void => {};
  #kinds = new Map<Definition, readonly Kind[]>();

  constructor(registry: Registry) {
    this.registry = registry;
    this.#own = registry.kinds;
    this.#follow();
    this.#serve();
  }

  get all(): readonly Definition[] {
    const { objects } = this.registry.caches.of(definitionKind);
    return objects.list() as readonly Definition[];
  }

  lookAgain(ms: Millis): void {
    this.registry.clock.after(ms, () => this.#resume(), { idle: true });
  }

  #resume(): void {
    this.isChanged = true;
    this.#wake();
  }

  /** Watches CRDs. Unlike a client's watch, this one is notified synchronously,
   *  so the very next request already sees a changed CRD. */
  #follow(): void {
    const changed = (): void => {
      this.#serve();
      this.#resume();
    };
    const { caches } = this.registry;
    const watchers = caches.watchersOf(definitionKind);
    const watcher = new Watcher({
      sees: undefined, indexValue: undefined, show: undefined,
      stream: {
        push: changed,
        // Reloading the caches terminates all watches, so start a new one.
        end: () => {
          this.#follow();
          changed();
        },
        onClosed: () => {},
      },
      after: 0, wantsBookmarks: false, endsAt: Infinity,
    });
    watcher.leave = () => watchers.remove(watcher);
    watchers.add(watcher);
  }

  #serve(): void {
    const before = this.#kinds;
    if (before.size === 0 && this.all.length === 0) return;
    this.#kinds = new Map(this.all.map((definition) =>
      [definition, before.get(definition) ?? kindsOf(definition)]));
    const now = [...this.#kinds.values()].flat();
    this.registry.kinds = this.#own.with(now);
    // Close the watches on kinds that are no longer served, so that their
    // clients have to reconnect.
    for (const kind of [...before.values()].flat()) {
      if (now.some((each) => isSameKind(each, kind))) continue;
      for (const watcher of [...this.registry.caches.watchersOf(kind)]) {
        watcher.end();
      }
    }
  }
}

const definitionKind = customResourceDefinition as unknown as Kind;

function isSameKind(a: Kind, b: Kind): boolean {
  return a.prefix === b.prefix && a.resource.version === b.resource.version;
}

/** Returns one Kind for each served version of a CRD. */
function kindsOf(definition: Definition): readonly Kind[] {
  const isServed = hasCondition(definition, 'NamesAccepted')
    || hasCondition(definition, 'Established');
  if (!isServed) return [];
  return definition.spec.versions.filter(({ served }) => served)
    .map((version) => customKind(definition, version));
}

function* bringOn(
  definitions: Definitions,
  definition: Definition,
): Process {
  const { registry } = definitions;
  if (isTerminating(definition)) {
    const { finalizers = [] } = definition.metadata;
    if (finalizers.includes(CLEANUP)) yield* clean(definitions, definition);
    return;
  }
  yield* write(registry, definition, (latest) =>
    withAcceptedNames(latest, definitions.all, registry.clock.date()));
  yield* write(registry, definition, (latest) => {
    const isReady = hasCondition(latest, 'NamesAccepted')
      && !hasCondition(latest, 'Established');
    return isReady ? withCondition(latest, registry.clock.date(), {
      type: 'Established', status: 'True', reason: 'InitialNamesAccepted',
      message: 'the initial names have been accepted',
    }) : latest;
  });
}

/** Deletes the custom resources of a terminating CRD, and removes its cleanup
 *  finalizer once none are left. */
function* clean(definitions: Definitions, definition: Definition): Process {
  const { registry } = definitions;
  const now = registry.clock.date();
  const say = (
    latest: Definition,
    status: 'True' | 'False',
    reason: string,
    message: string,
  ): Definition =>
    withCondition(latest, now, {
      type: 'Terminating', status, reason, message,
    });
  yield* write(registry, definition, (latest) => say(latest, 'True',
    'InstanceDeletionInProgress', 'CustomResource deletion is in progress'));
  const wasServed = hasCondition(definition, 'Established');
  if (wasServed && (yield* remaining(registry, definition)) > 0) {
    definitions.lookAgain(LOOK_MS);
    return;
  }
  yield* write(registry, definition, (latest) => {
    const { finalizers: all = [], ...metadata } = latest.metadata;
    const finalizers = all.filter((each) => each !== CLEANUP);
    const done = wasServed
      ? say(latest, 'False', 'InstanceDeletionCompleted',
        'removed all instances')
      : say(latest, 'False', 'NeverEstablished',
        'resource was never established');
    return {
      ...done,
      metadata: finalizers.length === 0 ? metadata
        : { ...metadata, finalizers },
    };
  });
}

/** Deletes all of a CRD's custom resources and returns how many are still held
 *  by finalizers. */
function* remaining(
  registry: Registry,
  definition: Definition,
): Process<number> {
  const version = definition.spec.versions.find(({ storage }) => storage)!;
  const kind = customKind(definition, version);
  const target = targetOf(registry, kind, '');
  const { items } = yield* deleteMany(registry, target);
  const held = items.filter(({ metadata: { finalizers = [] } }) =>
    finalizers.length > 0);
  return held.length;
}

function targetOf(registry: Registry, kind: Kind, name: string): Target {
  return {
    kind, name, user: registry.self, verb: 'update', subresource: 'status',
    namespace: undefined, options: {}, warn: undefined,
  };
}

/** Applies `change` to the latest version of a CRD and stores the result if it
 *  differs. Retries on conflicts. */
function* write(
  registry: Registry,
  { metadata: { name, uid } }: Definition,
  change: (latest: Definition) => Definition,
): Process {
  const target = targetOf(registry, definitionKind, name);
  let old = yield* readLatest(registry, definitionKind, undefined, name);
  while (old !== undefined && old.metadata.uid === uid) {
    const next = change(old as Definition);
    if (isEqual(next, old)) return;
    const isOver = isTerminating(next)
      && next.metadata.finalizers === undefined;
    const step = { target, name, old };
    const written = outcome(yield* isOver
      ? remove(registry, step) : put(registry, step, next));
    if (written.ok) return;
    old = written.found;
  }
}
