// The field manager for clusters that a real kubectl connects to. It leaves the
// last-applied-configuration annotation without an owner.
//
// After a server-side apply, kubectl looks for the manager that owns the
// annotation. It takes over all of that manager's fields and removes the ones
// that its manifest lacks. In this simulator, that manager would be
// "before-first-apply", so kubectl would remove the fields of all earlier
// writers. Instead, last-applied.ts transfers only the fields that the
// annotation lists.
// Upstream: migrateToSSAIfNecessary in kubectl/pkg/cmd/apply.

import { apiVersionOf } from '../../../machinery/api/resource.ts';
import { LAST_APPLIED } from '../../../machinery/api/well-known.ts';
import { fieldManager } from './field-manager.ts';
import type { FieldManager } from './field-manager.ts';
import { without } from './field-set.ts';
import { readOwners, writtenOwners } from './owners.ts';

const NOTE = ['f:metadata', 'f:annotations', `f:${LAST_APPLIED}`] as const;

export const managerWithUnownedNote: FieldManager = {
  ...fieldManager,
  apply(writer, ...rest) {
    const object = fieldManager.apply(writer, ...rest);
    const { annotations, managedFields: entries } = object.metadata;
    const owners = annotations?.[LAST_APPLIED] === undefined ? undefined
      : entries && readOwners(entries, apiVersionOf(writer.resource));
    if (owners === undefined) return object;
    for (const [id, owner] of owners) {
      if (owner.manager !== 'before-first-apply') continue;
      owners.set(id, { ...owner, set: without(owner.set, NOTE) });
    }
    const managedFields = writtenOwners(owners);
    return { ...object, metadata: { ...object.metadata, managedFields } };
  },
};
