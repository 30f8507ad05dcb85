// Watches Pods and indexes them by their owner, for owners of one kind, such as
// Jobs. A controller creates this index only when the first such owner appears,
// so it does not watch Pods in a cluster that has none.
// Upstream: the informer's index by controller, and each controller's handlers.

import type { Process } from '../../kernel/process.ts';
import { isNotFound } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { ApiObject, Key, LabelSelector }
  from '../../machinery/api/meta.ts';
import { controllerOf } from '../../machinery/api/owners.ts';
import { pods } from '../../machinery/api/resource.ts';
import { matches } from '../../machinery/api/selectors.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Index } from '../../machinery/cache/cache.ts';
import type { ComponentContext, PodClient }
  from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';

/** Handlers for Pod changes. Each receives the key of the Pod's owner. */
export interface PodHandlers {
  added(owner: Key, pod: v1.Pod): void;
  updated(owner: Key, before: v1.Pod, pod: v1.Pod): void;
  deleted(owner: Key, pod: v1.Pod): void;
}

export class PodsByOwner {
  readonly #client: PodClient;
  readonly #informer: Informer<v1.Pod>;
  readonly #byOwner: Index<v1.Pod>;

  constructor(ctx: ComponentContext, kind: string, news: PodHandlers) {
    const ownerKeyOf = (pod: v1.Pod): Key | undefined => {
      const owner = controllerOf(pod);
      return owner?.kind === kind
        ? `${pod.metadata.namespace}/${owner.name}` : undefined;
    };
    const tell = (pod: v1.Pod, run: (owner: Key) => void): void => {
      const owner = ownerKeyOf(pod);
      if (owner !== undefined) run(owner);
    };
    const informer = ctx.informer(pods);
    informer.onAdd((pod) => tell(pod, (owner) => news.added(owner, pod)));
    informer.onUpdate((before, pod) => {
      const old = ownerKeyOf(before);
      if (old !== undefined && old !== ownerKeyOf(pod)) news.deleted(old, pod);
      tell(pod, (owner) => news.updated(owner, before, pod));
    });
    informer.onDelete((pod) => tell(pod, (owner) => news.deleted(owner, pod)));
    this.#client = ctx.client.pods;
    this.#informer = informer;
    this.#byOwner = informer.indexBy(ownerKeyOf);
  }

  *synced(): Process {
    yield* this.#informer.synced;
  }

  get(pod: Key): v1.Pod | undefined {
    return this.#informer.get(pod);
  }

  /** Returns all Pods whose owner has this key. This includes the Pods of a
   *  deleted owner that had the same name. */
  underKey(owner: Key): readonly v1.Pod[] {
    return this.#byOwner.list(owner);
  }

  of({ metadata: { namespace, name, uid } }: ApiObject): readonly v1.Pod[] {
    return this.underKey(`${namespace}/${name}`).filter((pod) =>
      controllerOf(pod)?.uid === uid);
  }

  /** Removes the owner reference from Pods whose labels no longer match the
   *  owner's selector. Returns true if there were any such Pods. Updating them
   *  triggers the owner's next sync. */
  *release(owner: Selecting): Process<boolean> {
    const { metadata: { uid: ownerUid }, spec: { selector } } = owner;
    const strays = this.of(owner).filter((pod) => !matches(selector, pod));
    const ownerReferences = [{ $patch: 'delete', uid: ownerUid }];
    for (const pod of strays) {
      const metadata = { uid: pod.metadata.uid, ownerReferences };
      try {
        yield* this.#client.patch(keyOf(pod), { strategic: { metadata } });
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    }
    return strays.length > 0;
  }
}

/** An owner that selects its Pods by label. */
interface Selecting extends ApiObject {
  readonly spec: { readonly selector: LabelSelector };
}
