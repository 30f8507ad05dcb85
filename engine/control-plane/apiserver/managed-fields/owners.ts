// Parses and serializes metadata.managedFields, which records the owners of
// each field.
// Upstream: apimachinery/pkg/util/managedfields/internal/managedfields.go. The
// entries and their order match upstream's, except that entries for another API
// version of the kind are dropped.

import type { ManagedFieldsEntry } from '../../../machinery/api/meta.ts';
import { isEmptySet, readSet, writtenSet } from './field-set.ts';
import type { FieldSet } from './field-set.ts';

export interface Owner extends ManagedFieldsEntry {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly apiVersion: string;
  readonly set: FieldSet;
}

/** Owners keyed by idOf(): their manager, operation and subresource. */
export type Owners = Map<string, Owner>;

export function idOf(
  { manager, operation, subresource }: ManagedFieldsEntry,
): string {
  return JSON.stringify([manager, operation, subresource]);
}

/** Parses managedFields entries. Returns undefined if any entry is
 *  malformed. */
export function readOwners(
  entries: readonly ManagedFieldsEntry[],
  apiVersion: string,
): Owners | undefined {
  const owners: Owners = new Map();
  for (const entry of entries) {
    const set = readSet(entry.fieldsV1 ?? {});
    const { operation, fieldsType } = entry;
    const isKnown = operation === 'Apply' || operation === 'Update';
    if (set === undefined || !isKnown || fieldsType !== 'FieldsV1') {
      return undefined;
    }
    if (entry.apiVersion !== apiVersion) continue;
    const owner = { ...entry, manager: entry.manager ?? '', set };
    owners.set(idOf(owner), owner as Owner);
  }
  return owners;
}

export function writtenOwners(owners: Owners): readonly ManagedFieldsEntry[] {
  return [...owners.values()].filter(({ set }) => !isEmptySet(set))
    .sort((a, b) => (placeOf(a) < placeOf(b) ? -1 : 1))
    .map(({ manager, operation, apiVersion, time, set, subresource }) => ({
      manager,
      operation,
      apiVersion,
      ...(time && { time }),
      fieldsType: 'FieldsV1',
      fieldsV1: writtenSet(set),
      ...(subresource && { subresource }),
    }));
}

/** Returns an entry's sort key: Apply before Update, then by time, manager and
 *  subresource. */
function placeOf(owner: Owner): string {
  const { operation, time = '', manager, subresource = '' } = owner;
  return [operation, time, manager, subresource].join('\0');
}
