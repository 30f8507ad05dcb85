// Server-side apply and the tracking of field ownership in managedFields.
// Upstream: apimachinery/pkg/util/managedfields and structured-merge-diff
// merge/update.go. The merges, conflicts and messages match upstream's. Unlike
// upstream, ownership is tracked only from an object's first server-side apply.
// The fields that already exist by then are assigned to the manager
// "before-first-apply", with a separate entry for the status.

import { isEqual } from '../../../machinery/api/equal.ts';
import type { ApiObject } from '../../../machinery/api/meta.ts';
import { apiVersionOf } from '../../../machinery/api/resource.ts';
import { mapOf } from '../patch/apply-patch.ts';
import { ordered } from '../schema/index.ts';
import { changesBetween } from './compare.ts';
import { objectOf, setOf } from './apply-configuration.ts';
import { refuseConflicts } from './conflicts.ts';
import { difference, isEmptySet, union, unionOf } from './field-set.ts';
import type { FieldSet } from './field-set.ts';
import { adopted, noted } from './last-applied.ts';
import { merge, remove } from './merge.ts';
import { idOf, readOwners, writtenOwners } from './owners.ts';
import type { Owners } from './owners.ts';
import { shapeOfRoot, withNamed } from './merge-schema.ts';
import { ownable, ownerOf, ownersOf } from './ownable-fields.ts';
import type { Writer } from './ownable-fields.ts';

export interface FieldManager {
  /** Merges `config` into `live`, which is undefined for a new object. The
   *  caller must still decode the result like a request body. Throws an
   *  ApiError: 400 for the wrong kind, 409 for an unforced conflict, 500 for
   *  invalid fields. */
  apply(
    writer: Writer,
    live: ApiObject | undefined,
    config: unknown,
    isForced: boolean,
  ): ApiObject;
  /** Returns `next` with `writer` recorded as the owner of the changed
   *  fields. */
  update(writer: Writer, live: ApiObject, next: ApiObject): ApiObject;
  /** Returns `live` if `next` differs only in its managedFields timestamps, and
   *  `next` otherwise. */
  settle(next: ApiObject, live: ApiObject): ApiObject;
}

type FieldsOfObject = Readonly<Record<string, unknown>>;

export const fieldManager: FieldManager = { apply, update, settle };

function apply(
  writer: Writer,
  live: ApiObject | undefined,
  config: unknown,
  isForced: boolean,
): ApiObject {
  const { resource, manager, date } = writer;
  const shape = shapeOfRoot(resource);
  const set = setOf(resource, mapOf(config));
  const owners = live === undefined ? new Map() as Owners
    : ownersOf(writer, live);
  const own = ownerOf(writer, 'Apply', set);
  const id = idOf(own);
  const last = owners.get(id);
  const before = union(last?.set ?? {}, adopted(manager, live, owners, shape));
  owners.set(id, own);
  // Remove the fields that this manager applied before and that no manager owns
  // anymore.
  const next = remove(merge(live, config, shape), difference(
    withNamed(before, shape), withNamed(union(set, allOf(owners)), shape),
  ), shape) as FieldsOfObject;
  const changes = changesBetween(live, next, shape);
  const changed = ownable(writer, changes.set);
  if (!isForced) refuseConflicts(owners, id, changed);
  take(owners, id, union(changed, ownable(writer, changes.removed)));
  const isSame = live !== undefined && isEqual(live, next);
  // An apply that changes nothing keeps the entry's old timestamp, if it had
  // one.
  owners.set(id, { ...own, time: isSame ? last?.time ?? '' : date });
  const object = objectOf(resource, next, live);
  return withOwners(noted(manager, object, config), owners);
}

function update(
  writer: Writer,
  live: ApiObject,
  next: ApiObject,
): ApiObject {
  const { resource, subresource } = writer;
  const apiVersion = apiVersionOf(resource);
  const { managedFields: sent = [] } = next.metadata;
  const { managedFields: kept = [] } = live.metadata;
  const isOwn = subresource === undefined && sent !== kept;
  // A single empty entry is the client's way to clear managedFields.
  if (isOwn && sent.length === 1 && isEqual(sent[0], {})) {
    return withOwners(next, new Map());
  }
  const said = isOwn ? readOwners(sent, apiVersion) : undefined;
  const owners = said?.size ? said : readOwners(kept, apiVersion) ?? new Map();
  if (owners.size === 0) return withOwners(next, owners);
  const changes = changesBetween(live, next, shapeOfRoot(resource));
  const changed = ownable(writer, changes.set);
  const own = ownerOf(writer, 'Update', changed);
  const id = idOf(own);
  take(owners, '', union(changed, ownable(writer, changes.removed)));
  if (!isEmptySet(own.set)) {
    owners.set(id, { ...own, set: union(owners.get(id)?.set ?? {}, own.set) });
  }
  return withOwners(next, owners);
}

function settle(next: ApiObject, live: ApiObject): ApiObject {
  const timeless = (object: ApiObject): ApiObject => ({
    ...object,
    metadata: {
      ...object.metadata,
      managedFields: (object.metadata.managedFields ?? [])
        .map((entry) => ({ ...entry, time: '' })),
    },
  });
  return isEqual(timeless(next), timeless(live)) ? live : next;
}

function allOf(owners: Owners): FieldSet {
  return unionOf([...owners.values()].map(({ set }) => set));
}

/** Removes `fields` from every owner except `id`. */
function take(owners: Owners, id: string, fields: FieldSet): void {
  for (const [other, owner] of owners) {
    if (other === id) continue;
    const set = difference(owner.set, fields);
    if (isEmptySet(set)) owners.delete(other);
    else owners.set(other, { ...owner, set });
  }
}

function withOwners(object: ApiObject, owners: Owners): ApiObject {
  const entries = writtenOwners(owners);
  const managedFields = entries.length > 0 ? entries : undefined;
  const metadata = ordered('ObjectMeta', object.metadata, { managedFields });
  return { ...object, metadata };
}
