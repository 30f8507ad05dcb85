// The field manager for clusters that a real kubectl connects to. After a
// server-side apply, kubectl takes over all fields of the manager that owns the
// last-applied-configuration annotation, and removes those missing from its
// manifest. Here that manager would be "before-first-apply", which represents
// all earlier writers. So the annotation is left unowned, and last-applied.ts
// transfers only the fields that it lists.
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
