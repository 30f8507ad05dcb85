// Deletes what has no owner left, and ends deletions that wait for dependents
// or let them go.
// Upstream: pkg/controller/garbagecollector/garbagecollector.go. Same;
// different: the kinds are handed in, and those that definitions add are told
// by a watch, where upstream asks for all every 30 s. An owner of any other
// kind is taken to be there.

import { all } from '../../../kernel/call.ts';
import type { Process } from '../../../kernel/process.ts';
import type { CustomResourceDefinition }
  from '../../../machinery/api/apiextensionsv1.ts';
import { resourcesOf } from '../../../machinery/api/custom-resources.ts';
import { isNotFound } from '../../../machinery/api/errors.ts';
import { keyOf } from '../../../machinery/api/key.ts';
import type { ApiObject, Key, OwnerReference }
  from '../../../machinery/api/meta.ts';
import { isTerminating } from '../../../machinery/api/pods.ts';
import {
  customresourcedefinitions, events, eventsEvents, resourceOfKind,
} from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import type { Component, ComponentContext, ResourceClient }
  from '../../../machinery/contract/component.ts';
import { awaits, FOREGROUND, ORPHAN, OwnerGraph } from './owner-graph.ts';
import type { GraphItem } from './owner-graph.ts';

const WORKERS = 20;
/** So many owners that are gone are remembered. */
const ABSENT_MAX = 500;

/** `served`: all kinds that there are. */
export function garbageCollector(served: readonly Resource[]): Component {
  return (ctx) => new GarbageCollector(ctx, served).start();
}

/** An object's owners by what speaks for keeping it. */
interface Owners {
  /** They are there: it stays. */
  readonly solid: readonly OwnerReference[];
  readonly dangling: readonly OwnerReference[];
  /** They go once it is gone. */
  readonly waiting: readonly OwnerReference[];
}

class GarbageCollector {
  readonly #ctx: ComponentContext;
  readonly #served: readonly Resource[];
  readonly #toDelete;
  readonly #toOrphan;
  readonly #graph: OwnerGraph;
  /** Kinds that definitions have added, in all their versions. */
  readonly #custom: Resource[] = [];
  readonly #absent = new Set<string>();

  constructor(ctx: ComponentContext, served: readonly Resource[]) {
    this.#ctx = ctx;
    this.#served = served;
    this.#toDelete = ctx.queue('garbage_collector_attempt_to_delete');
    this.#toOrphan = ctx.queue('garbage_collector_attempt_to_orphan');
    this.#graph = new OwnerGraph({
      look: (uid) => this.#toDelete.add(uid),
      orphan: (uid) => this.#toOrphan.add(uid),
    }, (owner, namespace) => this.#ownerOf(owner, namespace));
  }

  start(): void {
    for (const resource of this.#served) {
      // Events are many, and nothing owns them.
      if (resource !== events && resource !== eventsEvents) {
        this.#follow(resource);
      }
    }
    if (this.#served.includes(customresourcedefinitions)) {
      this.#followDefinitions();
    }
    this.#ctx.reconcile(this.#toDelete, WORKERS, (uid) => this.#look(uid));
    this.#ctx.reconcile(this.#toOrphan, WORKERS, (uid) => this.#orphan(uid));
  }

  #followDefinitions(): void {
    const definitions = this.#ctx.informer(customresourcedefinitions);
    const look = (definition: CustomResourceDefinition): void => {
      const [first, ...others] = resourcesOf(definition);
      if (first === undefined) return;
      const isKnown = this.#custom.some(({ group, resource }) =>
        group === first.group && resource === first.resource);
      if (isKnown) return;
      this.#custom.push(first, ...others);
      this.#follow(first);
    };
    definitions.onAdd(look);
    definitions.onUpdate((_, definition) => look(definition));
  }

  #follow(resource: Resource): void {
    const informer = this.#ctx.informer(resource);
    informer.onAdd((object) =>
      this.#graph.put(resource, keyOf(object), undefined, object));
    informer.onUpdate((before, object) =>
      this.#graph.put(resource, keyOf(object), before, object));
    informer.onDelete(({ metadata: { uid } }) => {
      const { size = 0 } = this.#graph.get(uid)?.dependents ?? {};
      if (size > 0) this.#noteAbsent(uid);
      this.#graph.remove(uid);
    });
  }

  // #region look
  *#look(uid: string): Process {
    const item = this.#graph.get(uid);
    if (item === undefined) return;
    if (item.isTerminating && !item.isAwaiting) return;
    const object = yield* this.#read(item);
    if (object?.metadata.uid !== uid) this.#graph.remove(uid);
    else if (item.isAwaiting) yield* this.#finish(item);
    else yield* this.#judge(item, object);
  }

  *#judge(item: GraphItem, object: ApiObject): Process {
    const { ownerReferences = [] } = object.metadata;
    if (ownerReferences.length === 0) return;
    const owners = yield* this.#sort(ownerReferences, object);
    const { solid, dangling, waiting } = owners;
    if (solid.length > 0) {
      yield* this.#letGo(item, [...dangling, ...waiting]);
    } else if (waiting.length > 0 && item.dependents.size > 0) {
      yield* this.#unblock(item, object);
      yield* this.#delete(item, object, 'Foreground');
    } else {
      const { finalizers = [] } = object.metadata;
      const policy = finalizers.includes(ORPHAN) ? 'Orphan'
        : finalizers.includes(FOREGROUND) ? 'Foreground' : 'Background';
      yield* this.#delete(item, object, policy);
    }
  }
  // #endregion look

  *#sort(
    references: readonly OwnerReference[],
    { metadata: { namespace = '' } }: ApiObject,
  ): Process<Owners> {
    const solid: OwnerReference[] = [];
    const dangling: OwnerReference[] = [];
    const waiting: OwnerReference[] = [];
    for (const reference of references) {
      const place = this.#ownerOf(reference, namespace);
      if (this.#absent.has(reference.uid)) dangling.push(reference);
      else if (place === undefined) solid.push(reference);
      else {
        const owner = yield* this.#read(place);
        if (owner?.metadata.uid !== reference.uid) {
          this.#noteAbsent(reference.uid);
          dangling.push(reference);
        } else if (awaits(owner, FOREGROUND)) waiting.push(reference);
        else solid.push(reference);
      }
    }
    return { solid, dangling, waiting };
  }

  /** In the foreground: it goes once nothing blocks it. */
  *#finish(item: GraphItem): Process {
    const blocking = this.#graph.blocking(item);
    if (blocking.length === 0) yield* this.#dropFinalizer(item, FOREGROUND);
    for (const { uid, isAwaiting } of blocking) {
      if (!isAwaiting) this.#toDelete.add(uid);
    }
  }

  /** Who waits for one that waits for it, waits for ever: one lets go. */
  *#unblock(item: GraphItem, { metadata }: ApiObject): Process {
    const isInCircle = [...item.dependents].some((uid) =>
      this.#graph.get(uid)?.isAwaiting);
    if (!isInCircle) return;
    const { uid, ownerReferences = [] } = metadata;
    const references = ownerReferences.map((owner) =>
      ({ ...owner, blockOwnerDeletion: false }));
    const patch = { metadata: { uid, ownerReferences: references } };
    yield* this.#client(item).patch(item.key,
      item.resource.isCustom ? { merge: patch } : { strategic: patch });
  }

  // #region orphan
  *#orphan(uid: string): Process {
    const item = this.#graph.get(uid);
    if (item === undefined) return;
    const dependents = [...item.dependents].flatMap((each) =>
      this.#graph.get(each) ?? []);
    const custom = dependents.filter(({ resource }) => resource.isCustom);
    const others = dependents.filter((each) => !custom.includes(each));
    yield* all(others.map((dependent) =>
      this.#ctx.client.resource(dependent.resource)
        .patch(dependent.key, without(dependent, [uid]))
        .catch((error) => { if (!isNotFound(error)) throw error; })));
    for (const dependent of custom) yield* this.#rewrite(dependent, [uid]);
    yield* this.#dropFinalizer(item, ORPHAN);
  }
  // #endregion orphan

  /** Of custom resources the whole list has to be sent. */
  *#rewrite(item: GraphItem, owners: readonly string[]): Process {
    const object = yield* this.#read(item);
    if (object?.metadata.uid !== item.uid) return;
    const { ownerReferences = [], resourceVersion } = object.metadata;
    yield* this.#client(item).patch(item.key, { merge: { metadata: {
      resourceVersion,
      ownerReferences: ownerReferences.filter(({ uid }) =>
        !owners.includes(uid)),
    } } });
  }

  *#letGo(item: GraphItem, owners: readonly OwnerReference[]): Process {
    if (owners.length === 0) return;
    const uids = owners.map(({ uid }) => uid);
    if (item.resource.isCustom) return yield* this.#rewrite(item, uids);
    yield* this.#client(item).patch(item.key, without(item, uids));
  }

  *#delete(
    item: GraphItem,
    { metadata: { uid, resourceVersion } }: ApiObject,
    propagationPolicy: 'Orphan' | 'Background' | 'Foreground',
  ): Process {
    const preconditions = { uid, resourceVersion };
    yield* this.#client(item).delete(item.key, {
      preconditions, propagationPolicy,
    });
  }

  *#dropFinalizer(item: GraphItem, finalizer: string): Process {
    const object = yield* this.#read(item);
    const { finalizers = [], resourceVersion } = object?.metadata ?? {};
    if (!finalizers.includes(finalizer)) return;
    yield* this.#client(item).patch(item.key, { merge: { metadata: {
      resourceVersion,
      finalizers: finalizers.filter((each) => each !== finalizer),
    } } });
  }

  *#read(
    { resource, key }: Pick<GraphItem, 'resource' | 'key'>,
  ): Process<ApiObject | undefined> {
    try {
      return yield* this.#ctx.client.resource(resource).get(key);
    } catch (error) {
      if (!isNotFound(error)) throw error;
      return undefined;
    }
  }

  #client({ resource }: GraphItem): ResourceClient<ApiObject> {
    return this.#ctx.client.resource(resource);
  }

  /** A namespaced owner is in its dependent's namespace. */
  #ownerOf(
    { apiVersion, kind, name }: OwnerReference,
    namespace: string,
  ): { readonly resource: Resource; readonly key: Key } | undefined {
    const resource = resourceOfKind(apiVersion, kind)
      ?? resourceOfKind(apiVersion, kind, this.#custom);
    if (resource === undefined) return undefined;
    if (!resource.namespaced) return { resource, key: name };
    return namespace === '' ? undefined
      : { resource, key: `${namespace}/${name}` };
  }

  #noteAbsent(uid: string): void {
    const [oldest = ''] = this.#absent;
    if (this.#absent.size >= ABSENT_MAX) this.#absent.delete(oldest);
    this.#absent.add(uid);
  }
}


function without({ uid }: GraphItem, owners: readonly string[]) {
  const ownerReferences = owners.map((owner) =>
    ({ $patch: 'delete', uid: owner }));
  return { strategic: { metadata: { uid, ownerReferences } } };
}
