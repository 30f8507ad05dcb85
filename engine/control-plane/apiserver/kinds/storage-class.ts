// The StorageClass kind: a type of storage that PVCs can request.
// Upstream: pkg/registry/storage/storageclass, ValidateStorageClass and
// printStorageClass.

import { qualifiedName } from '../../../machinery/api/names.ts';
import { storageclasses } from '../../../machinery/api/resource.ts';
import type { StorageClass } from '../../../machinery/api/storagev1.ts';
import { isDefaultClass } from '../../../machinery/volumes/claim-matching.ts';
import { age, columns } from '../printing/index.ts';
import { immutable } from '../validation/checks.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';

const POLICIES = ['Delete', 'Retain'];
const BINDING_MODES = ['Immediate', 'WaitForFirstConsumer'];

export const storageClass = defineKind<StorageClass>({
  resource: storageclasses,
  structs: `
StorageClass: metadata !ObjectMeta, provisioner !string, parameters {}string,
  reclaimPolicy *PersistentVolumeReclaimPolicy, mountOptions []string,
  allowVolumeExpansion *bool, volumeBindingMode *VolumeBindingMode,
  allowedTopologies []TopologySelectorTerm
TopologySelectorTerm: matchLabelExpressions []TopologySelectorLabelRequirement
TopologySelectorLabelRequirement: key !string, values ![]string
`,
  defaulting: {
    fields: {
      StorageClass: { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' },
    },
  },
  validation: { body: checkClass, update: checkKept },
  printer: {
    columns: columns(
      'Name', 'Provisioner', 'ReclaimPolicy', 'VolumeBindingMode',
      'AllowVolumeExpansion:boolean', 'Age',
    ),
    cells: (object, now) => [
      `${object.metadata.name}${isDefaultClass(object) ? ' (default)' : ''}`,
      object.provisioner,
      object.reclaimPolicy ?? 'Delete',
      object.volumeBindingMode ?? 'Immediate',
      object.allowVolumeExpansion ?? false,
      age(object.metadata.creationTimestamp, now),
    ],
  },
  returnsDeleted: true,
});

function checkClass(object: StorageClass, root: Place): void {
  const { provisioner, reclaimPolicy, volumeBindingMode } = object;
  const at = root.at('provisioner');
  if (!provisioner) at.required();
  else at.name(provisioner.toLowerCase(), qualifiedName, provisioner);
  if (reclaimPolicy !== undefined) {
    root.at('reclaimPolicy').oneOf(reclaimPolicy, POLICIES);
  }
  if (volumeBindingMode === undefined) return;
  root.at('volumeBindingMode').oneOf(volumeBindingMode, BINDING_MODES);
}

function checkKept(object: StorageClass, old: StorageClass, at: Place): void {
  for (const field of ['provisioner', 'parameters'] as const) {
    if (object[field] === old[field]) continue;
    immutable(object[field], old[field], at.at(field));
  }
  for (const field of ['reclaimPolicy', 'volumeBindingMode'] as const) {
    immutable(object[field], old[field], at.at(field));
  }
}
