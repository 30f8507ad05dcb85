// Detects server-side apply conflicts: changes to fields that another manager
// owns.
// Upstream: managedfields/internal/conflict.go. The messages match upstream's.

import { ApiError } from '../../../machinery/api/errors.ts';
import { intersection, pathsOf } from './field-set.ts';
import type { FieldSet } from './field-set.ts';
import type { Owner, Owners } from './owners.ts';

/** Throws a Conflict error if a manager other than `id` owns a changed
 *  field. */
export function refuseConflicts(
  owners: Owners,
  id: string,
  changed: FieldSet,
): void {
  const conflicts = [...owners].sort(([a], [b]) => (a < b ? -1 : 1))
    .filter(([other]) => other !== id)
    .map(([, owner]) => ({
      who: nameOf(owner), paths: pathsOf(intersection(owner.set, changed)),
    }))
    .filter(({ paths }) => paths.length > 0);
  const causes = conflicts.flatMap(({ who, paths }) => paths.map((field) => ({
    reason: 'FieldManagerConflict', message: `conflict with ${who}`, field,
  })));
  if (causes.length === 0) return;
  const [{ message, field }] = causes as [typeof causes[0] & object];
  const text = causes.length === 1 ? `1 conflict: ${message}: ${field}`
    : `${causes.length} conflicts: ${conflicts.flatMap(({ who, paths }) =>
      [`conflicts with ${who}:`, ...paths.map((path) => `- ${path}`)])
      .join('\n')}`;
  throw new ApiError('Conflict', `Apply failed with ${text}`, {
    details: { causes },
  });
}

function nameOf(owner: Owner): string {
  const { manager, operation, subresource, apiVersion } = owner;
  const name = JSON.stringify(manager) + (subresource === undefined
    ? '' : ` with subresource ${JSON.stringify(subresource)}`);
  return operation === 'Update' ? `${name} using ${apiVersion}` : name;
}
