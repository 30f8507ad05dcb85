// Describes the client behind a write, and determines which fields it can own.
// Upstream: managedfields/internal/{skipnonapplied,stripmeta}.go, and the
// GetResetFields of each kind's strategy.

import type { ApiObject, Time } from '../../../machinery/api/meta.ts';
import { apiVersionOf } from '../../../machinery/api/resource.ts';
import type { Resource } from '../../../machinery/api/resource.ts';
import { blank } from '../validation/decode.ts';
import { changesBetween } from './compare.ts';
import { difference, isEmptySet, without } from './field-set.ts';
import type { FieldSet, Step } from './field-set.ts';
import { idOf, readOwners } from './owners.ts';
import type { Owner, Owners } from './owners.ts';
import { shapeOfRoot } from './merge-schema.ts';

export interface Writer {
  readonly resource: Resource;
  readonly subresource: string | undefined;
  readonly manager: string;
  readonly date: Time;
}

/** Returns the field owners of an object. If the object has never been
 *  server-side applied, all earlier writers are represented by two
 *  "before-first-apply" entries: one for the status and one for the rest. */
export function ownersOf(writer: Writer, live: ApiObject): Owners {
  const { resource, date } = writer;
  const entries = live.metadata.managedFields ?? [];
  const known = readOwners(entries, apiVersionOf(resource));
  if (known !== undefined && known.size > 0) return known;
  const owners: Owners = new Map();
  const shape = shapeOfRoot(resource);
  const nothing = shape && blank(shape.type);
  const { set } = changesBetween(nothing, live, shape);
  for (const subresource of [undefined, 'status']) {
    const before = ownerOf({
      resource, subresource, date, manager: 'before-first-apply',
    }, 'Update', subresource === undefined
      ? set : { 'f:status': set['f:status'] ?? {} });
    if (!isEmptySet(before.set)) owners.set(idOf(before), before);
  }
  return owners;
}

export function ownerOf(
  writer: Writer,
  operation: Owner['operation'],
  set: FieldSet,
): Owner {
  const { resource, subresource, manager, date } = writer;
  return {
    manager: manager || 'unknown',
    operation,
    apiVersion: apiVersionOf(resource),
    time: date,
    ...(subresource !== undefined && { subresource }),
    set: difference(ownable(writer, set), NOBODYS),
  };
}

const f = (...names: string[]): FieldSet =>
  Object.fromEntries(names.map((name) => [`f:${name}`, { '.': {} }]));

/** Identity fields and server-maintained metadata, which no manager can own. */
const NOBODYS: FieldSet = {
  ...f('apiVersion', 'kind'),
  'f:metadata': {
    '.': {},
    ...f('name', 'namespace', 'creationTimestamp', 'selfLink', 'uid',
      'clusterName', 'generation', 'managedFields', 'resourceVersion'),
  },
};

/** Removes from `set` the fields that a write to this subresource cannot
 *  change. */
export function ownable(
  { resource, subresource }: Writer,
  set: FieldSet,
): FieldSet {
  if (subresource !== 'status') return without(set, ['f:status']);
  const kept = KEPT_BY_STATUS[resource.resource] ?? [];
  return kept.reduce((left, name) => without(left, ['f:metadata', name]),
    without(set, ['f:spec']));
}

const KEPT_BY_STATUS: Readonly<Record<string, readonly Step[]>> = {
  deployments: ['f:labels'],
  pods: ['f:deletionTimestamp', 'f:ownerReferences'],
};
