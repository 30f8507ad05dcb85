// Manages the revision history of a DaemonSet or StatefulSet: one
// ControllerRevision for each version of its Pod template.
// Upstream: pkg/controller/history and each controller's constructHistory. The
// behavior matches upstream's, except that hash collisions between templates
// are not handled.

import type { Process } from '../../kernel/process.ts';
import type * as appsv1 from '../../machinery/api/appsv1.ts';
import { isEqual } from '../../machinery/api/equal.ts';
import { isNotFound } from '../../machinery/api/errors.ts';
import { templateHash } from '../../machinery/api/hash.ts';
import { keyOf } from '../../machinery/api/key.ts';
import { controllerOf, ownerReferenceTo } from '../../machinery/api/owners.ts';
import { controllerrevisions } from '../../machinery/api/resource.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Informer } from '../../machinery/cache/informer.ts';

/** The label that identifies a Pod's revision. */
export const POD_HASH = 'controller-revision-hash';

type Owner = appsv1.DaemonSet | appsv1.StatefulSet;
type Revision = appsv1.ControllerRevision;

export class Revisions {
  readonly #ctx: ComponentContext;
  readonly #informer: Informer<Revision>;
  readonly #label: string;
  /** The last revision written for each owner, by the owner's UID. The informer
   *  may not have seen that revision yet. */
  readonly #made = new Map<string, Revision>();

  /** `label` is the label that holds a revision's hash. */
  constructor(ctx: ComponentContext, label: string) {
    this.#ctx = ctx;
    this.#informer = ctx.informer(controllerrevisions);
    this.#label = label;
  }

  hashOf({ metadata: { labels } }: Revision): string {
    return labels![this.#label]!;
  }

  /** Returns the revision for the owner's current template. If an older
   *  revision has the same template, it gets the highest revision number. If
   *  none does, a new revision is created. */
  *latest(owner: Owner): Process<Revision> {
    yield* this.#informer.synced;
    const client = this.#ctx.client.resource(controllerrevisions);
    const known = this.of(owner);
    const data = dataOf(owner);
    const next = (known.at(-1)?.revision ?? 0) + 1;
    const found = known.find((revision) => isEqual(revision.data, data));
    if (found !== undefined && found === known.at(-1)) return found;
    const made = found === undefined
      ? yield* client.create(this.#revisionOf(owner, data, next))
      : yield* client.update({ ...found, revision: next });
    this.#made.set(owner.metadata.uid, made);
    return made;
  }

  /** Returns the owner's revisions, oldest first. */
  of({ metadata: { uid, namespace = '' } }: Owner): readonly Revision[] {
    const made = this.#made.get(uid);
    const seen = this.#informer.list({ namespace }).filter((revision) =>
      controllerOf(revision)?.uid === uid);
    const others = seen.filter(({ metadata: { name } }) =>
      name !== made?.metadata.name);
    const isSeen = made !== undefined && seen.some(({ revision, metadata }) =>
      metadata.name === made.metadata.name && revision >= made.revision);
    const all = made === undefined || isSeen ? seen : [...others, made];
    return [...all].sort((a, b) => a.revision - b.revision);
  }

  /** Deletes the oldest revisions beyond revisionHistoryLimit. `live` names the
   *  revisions that Pods still use, which are kept. */
  *truncate(owner: Owner, live: ReadonlySet<string>): Process {
    const { revisionHistoryLimit: limit = 10 } = owner.spec;
    const old = this.of(owner).slice(0, -1).filter(({ metadata }) =>
      !live.has(metadata.name));
    const client = this.#ctx.client.resource(controllerrevisions);
    for (const revision of old.slice(0, Math.max(0, old.length - limit))) {
      try {
        yield* client.delete(keyOf(revision));
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    }
  }

  #revisionOf(owner: Owner, data: object, revision: number) {
    const { metadata: { name, namespace, annotations }, spec } = owner;
    const hash = templateHash(spec.template);
    return {
      apiVersion: 'apps/v1', kind: 'ControllerRevision',
      metadata: {
        name: `${name}-${hash}`, namespace: namespace!,
        labels: { ...spec.template.metadata.labels, [this.#label]: hash },
        ...annotations !== undefined && { annotations },
        ownerReferences: [ownerReferenceTo(owner)],
      },
      data, revision,
    };
  }
}

/** Returns a strategic merge patch that restores the owner's current Pod
 *  template. */
function dataOf({ spec: { template } }: Owner): object {
  return { spec: { template: { $patch: 'replace', ...template } } };
}
