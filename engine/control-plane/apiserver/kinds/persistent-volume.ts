// The PersistentVolume kind: storage that outlives Pods.
// Upstream: pkg/registry/core/persistentvolume, ValidatePersistentVolume and
// printPersistentVolume. Unlike upstream, the client that sets the phase must
// also set lastPhaseTransitionTime, and vendor-specific volume sources are not
// validated.

import { isEqual } from '../../../machinery/api/equal.ts';
import { persistentvolumes } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { classNameOf, storageOf }
  from '../../../machinery/volumes/claim-matching.ts';
import { age, columns } from '../printing/index.ts';
import type { Place } from '../validation/place.ts';
import {
  checkAccessModes, checkClassName, checkStorage, checkVolumeMode, modesText,
  phaseText, UNSET,
} from '../validation/storage.ts';
import { defineKind } from './kind.ts';
import { keepSpec, keepStatus } from './update-strategy.ts';

const POLICIES = ['Delete', 'Recycle', 'Retain'];
/** The spec fields that are not volume sources. */
const PLAIN = new Set([
  'capacity', 'accessModes', 'claimRef', 'persistentVolumeReclaimPolicy',
  'storageClassName', 'mountOptions', 'volumeMode', 'nodeAffinity',
  'volumeAttributesClassName',
]);

const RECYCLE = 'spec.persistentVolumeReclaimPolicy: The Recycle reclaim '
  + 'policy is deprecated. Instead, the recommended approach is to use dynamic '
  + 'provisioning.';

export const persistentVolume = defineKind<v1.PersistentVolume>({
  resource: persistentvolumes,
  structs: `
PersistentVolume: metadata !ObjectMeta, spec !PersistentVolumeSpec,
  status !PersistentVolumeStatus
PersistentVolumeSpec: capacity {}quantity, gcePersistentDisk *any,
  awsElasticBlockStore *any, hostPath *HostPathVolumeSource, glusterfs *any,
  nfs *NFSVolumeSource, rbd *any, iscsi *any, cinder *any, cephfs *any, fc *any,
  flocker *any, flexVolume *any, azureFile *any, vsphereVolume *any,
  quobyte *any, azureDisk *any, photonPersistentDisk *any, portworxVolume *any,
  scaleIO *any, local *LocalVolumeSource, storageos *any,
  csi *CSIPersistentVolumeSource,
  accessModes []PersistentVolumeAccessMode, claimRef *ObjectReference,
  persistentVolumeReclaimPolicy PersistentVolumeReclaimPolicy,
  storageClassName string, mountOptions []string,
  volumeMode *PersistentVolumeMode, nodeAffinity *VolumeNodeAffinity,
  volumeAttributesClassName *string
CSIPersistentVolumeSource: driver !string, volumeHandle !string, readOnly bool,
  fsType string, volumeAttributes {}string,
  controllerPublishSecretRef *SecretReference,
  nodeStageSecretRef *SecretReference, nodePublishSecretRef *SecretReference,
  controllerExpandSecretRef *SecretReference,
  nodeExpandSecretRef *SecretReference
SecretReference: name string, namespace string
LocalVolumeSource: path !string, fsType *string
VolumeNodeAffinity: required *NodeSelector
PersistentVolumeStatus: phase PersistentVolumePhase, message string,
  reason string, lastPhaseTransitionTime *time
`,
  defaulting: {
    fields: {
      PersistentVolumeSpec: {
        persistentVolumeReclaimPolicy: 'Retain', volumeMode: 'Filesystem',
      },
      PersistentVolumeStatus: { phase: 'Pending' },
    },
  },
  validation: { body: checkVolume, update: checkKept },
  warningsOf: ({ spec }) =>
    (spec.persistentVolumeReclaimPolicy === 'Recycle' ? [RECYCLE] : []),
  printer: {
    columns: columns(
      'Name', 'Capacity', 'Access Modes', 'Reclaim Policy', 'Status', 'Claim',
      'StorageClass', 'VolumeAttributesClass', 'Reason', 'Age', 'VolumeMode+',
    ),
    cells(volume, now) {
      const { metadata, spec, status } = volume;
      const { claimRef } = spec;
      return [
        metadata.name,
        storageOf(spec.capacity),
        modesText(spec.accessModes),
        spec.persistentVolumeReclaimPolicy ?? '',
        phaseText(volume),
        claimRef === undefined ? '' : `${claimRef.namespace}/${claimRef.name}`,
        classNameOf(volume),
        spec.volumeAttributesClassName ?? UNSET,
        status.reason ?? '',
        age(metadata.creationTimestamp, now),
        spec.volumeMode ?? UNSET,
      ];
    },
  },
  subresources: ['status'],
  returnsDeleted: true,
  prepareForCreate: (object) => ({
    ...object,
    status: {
      phase: 'Pending',
      lastPhaseTransitionTime: object.metadata.creationTimestamp,
    },
  }),
  prepareForUpdate: keepStatus,
  prepareForStatusUpdate: keepSpec,
});

function checkVolume({ spec }: v1.PersistentVolume, root: Place): void {
  const at = root.at('spec');
  checkAccessModes(spec.accessModes, at.at('accessModes'));
  const { capacity = {} } = spec;
  const place = at.at('capacity');
  const names = Object.keys(capacity);
  if (names.length === 0) place.required();
  else if (names.length > 1 || capacity['storage'] === undefined) {
    place.notSupported(capacity, ['storage']);
  }
  checkStorage(capacity['storage'], place.item('storage'));
  if (spec.persistentVolumeReclaimPolicy !== undefined) {
    at.at('persistentVolumeReclaimPolicy')
      .oneOf(spec.persistentVolumeReclaimPolicy, POLICIES);
  }
  checkSource(spec, at);
  checkClassName(spec.storageClassName, at.at('storageClassName'));
  checkVolumeMode(spec.volumeMode, at.at('volumeMode'));
}

function checkSource(spec: v1.PersistentVolumeSpec, at: Place): void {
  const sources = sourcesOf(spec);
  if (sources.length === 0) at.required('must specify a volume type');
  for (const source of sources.slice(1)) {
    at.at(source).forbidden('may not specify more than 1 volume type');
  }
  const { hostPath, local, persistentVolumeReclaimPolicy: policy } = spec;
  if (hostPath?.path === '') at.at('hostPath').at('path').required();
  if (hostPath?.path === '/' && policy === 'Recycle') {
    at.at('persistentVolumeReclaimPolicy')
      .forbidden('may not be \'recycle\' for a hostPath mount of \'/\'');
  }
  if (local === undefined) return;
  if (local.path === '') at.at('local').at('path').required();
  if (spec.nodeAffinity?.required !== undefined) return;
  at.at('nodeAffinity').required('Local volume requires node affinity');
}

function sourcesOf(spec: v1.PersistentVolumeSpec): readonly string[] {
  return Object.keys(spec).filter((name) => !PLAIN.has(name));
}

function checkKept(
  { spec }: v1.PersistentVolume,
  { spec: old }: v1.PersistentVolume,
  at: Place,
): void {
  const fields = [...sourcesOf(spec), ...sourcesOf(old)];
  if (fields.some((name) => !isEqual(
    spec[name as keyof typeof spec], old[name as keyof typeof spec]))) {
    at.at('spec').at('persistentvolumesource').forbidden(
      'spec.persistentvolumesource is immutable after creation\n');
  }
  if (spec.volumeMode === old.volumeMode) return;
  at.at('volumeMode').invalid(spec.volumeMode, 'field is immutable');
}
