// The PersistentVolumeClaim kind: a request for storage that outlives Pods.
// Upstream: pkg/registry/core/persistentvolumeclaim,
// ValidatePersistentVolumeClaim and printPersistentVolumeClaim. The behavior
// matches upstream's, except that the error for a changed spec omits the diff
// of Go structs.

import { isEqual } from '../../../machinery/api/equal.ts';
import { compareQuantities } from '../../../machinery/api/quantity.ts';
import { persistentvolumeclaims } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import {
  classNameOf, namesClass, storageOf,
} from '../../../machinery/volumes/claim-matching.ts';
import { age, columns } from '../printing/index.ts';
import { checkSelector } from '../validation/meta.ts';
import type { Place } from '../validation/place.ts';
import {
  checkAccessModes, checkClassName, checkStorage, checkVolumeMode, modesText,
  phaseText, UNSET,
} from '../validation/storage.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';

export const persistentVolumeClaim = defineKind<v1.PersistentVolumeClaim>({
  resource: persistentvolumeclaims,
  structs: `
PersistentVolumeClaim: metadata !ObjectMeta, spec !PersistentVolumeClaimSpec,
  status !PersistentVolumeClaimStatus
PersistentVolumeClaimStatus: phase PersistentVolumeClaimPhase,
  accessModes []PersistentVolumeAccessMode, capacity {}quantity,
  conditions []PersistentVolumeClaimCondition@type,
  allocatedResources {}quantity,
  allocatedResourceStatuses {}ClaimResourceStatus,
  currentVolumeAttributesClassName *string,
  modifyVolumeStatus *ModifyVolumeStatus
PersistentVolumeClaimCondition: type !PersistentVolumeClaimConditionType,
  status !ConditionStatus, lastProbeTime time, lastTransitionTime time,
  reason string, message string
ModifyVolumeStatus: targetVolumeAttributesClassName string,
  status !PersistentVolumeClaimModifyVolumeStatus
`,
  defaulting: {
    fields: {
      // Default kind and apiVersion too, because a StatefulSet's
      // volumeClaimTemplates are complete PVC objects.
      PersistentVolumeClaim: {
        kind: 'PersistentVolumeClaim', apiVersion: 'v1',
      },
      PersistentVolumeClaimSpec: { volumeMode: 'Filesystem' },
      PersistentVolumeClaimStatus: { phase: 'Pending' },
    },
  },
  validation: { body: checkClaim, update: checkKept },
  printer: {
    columns: columns(
      'Name', 'Status', 'Volume', 'Capacity', 'Access Modes', 'StorageClass',
      'VolumeAttributesClass', 'Age', 'VolumeMode+',
    ),
    cells(claim, now) {
      const { metadata, spec, status } = claim;
      const { volumeName = '' } = spec;
      return [
        metadata.name,
        phaseText(claim),
        volumeName,
        volumeName === '' ? '' : storageOf(status.capacity),
        volumeName === '' ? '' : modesText(status.accessModes),
        classNameOf(claim),
        spec.volumeAttributesClassName ?? UNSET,
        age(metadata.creationTimestamp, now),
        spec.volumeMode ?? UNSET,
      ];
    },
  },
  subresources: ['status'],
  returnsDeleted: true,
  prepareForCreate: (object) => ({ ...object, status: { phase: 'Pending' } }),
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: keepSpec,
});

function checkClaim({ spec }: v1.PersistentVolumeClaim, root: Place): void {
  const at = root.at('spec');
  if (spec.selector !== undefined) {
    checkSelector(spec.selector, at.at('selector'));
  }
  checkAccessModes(spec.accessModes, at.at('accessModes'));
  const wanted = spec.resources?.requests?.['storage'];
  const place = at.at('resources').item('storage');
  if (wanted === undefined) place.required();
  else checkStorage(wanted, place);
  checkClassName(spec.storageClassName, at.at('storageClassName'));
  checkVolumeMode(spec.volumeMode, at.at('volumeMode'));
}

/** Validates a PVC update. volumeName and storageClassName may change only if
 *  they were unset. A bound PVC may request more storage. */
function checkKept(
  claim: v1.PersistentVolumeClaim,
  old: v1.PersistentVolumeClaim,
  root: Place,
): void {
  const at = root.at('spec');
  const { resources, volumeAttributesClassName } = claim.spec;
  const isBound = old.status.phase === 'Bound';
  const allowed: v1.PersistentVolumeClaimSpec = {
    ...old.spec,
    ...!old.spec.volumeName && { volumeName: claim.spec.volumeName },
    ...!namesClass(old) && { storageClassName: claim.spec.storageClassName },
    ...isBound && { resources, volumeAttributesClassName },
  } as v1.PersistentVolumeClaimSpec;
  if (!isEqual(withoutAbsent(claim.spec), withoutAbsent(allowed))) {
    at.forbidden('spec is immutable after creation except resources.requests '
      + 'and volumeAttributesClassName for bound claims\n');
  }
  const [size, before] = [resources, old.spec.resources]
    .map((each) => storageOf(each?.requests)) as [string, string];
  const has = storageOf(old.status.capacity);
  const isLess = compareQuantities(size, before) < 0;
  if (isLess && compareQuantities(size, has) <= 0) {
    at.at('resources').at('requests').at('storage')
      .forbidden('field can not be less than status.capacity');
  }
}

function withoutAbsent(spec: object): object {
  return Object.fromEntries(Object.entries(spec)
    .filter(([, value]) => value !== undefined));
}
