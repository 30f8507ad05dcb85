// The types of PersistentVolumes. Upstream: api/core/v1/types.go. Same fields,
// spelling and order, without the vendor-specific volume sources.

import type { NodeSelector } from './affinity.ts';
import { defineResource } from './kind.ts';
import type { ApiObject, ResourceList, Time } from './meta.ts';
import type { ObjectReference } from './object-reference.ts';
import type { HostPathVolumeSource, NFSVolumeSource } from './volume.ts';

/** A piece of storage that can be bound to one PersistentVolumeClaim. */
export interface PersistentVolume extends ApiObject {
  readonly spec: PersistentVolumeSpec;
  readonly status: PersistentVolumeStatus;
}

export interface PersistentVolumeSpec extends PersistentVolumeSource {
  readonly capacity?: ResourceList;
  readonly accessModes?: readonly string[];
  /** The claim that the volume is bound to or reserved for. */
  readonly claimRef?: ObjectReference;
  readonly persistentVolumeReclaimPolicy?: string;
  readonly storageClassName?: string;
  readonly mountOptions?: readonly string[];
  readonly volumeMode?: string;
  readonly nodeAffinity?: VolumeNodeAffinity;
  readonly volumeAttributesClassName?: string;
}

/** Where the volume's data is stored. Exactly one field is set. */
export interface PersistentVolumeSource {
  readonly hostPath?: HostPathVolumeSource;
  readonly nfs?: NFSVolumeSource;
  readonly local?: LocalVolumeSource;
  readonly csi?: unknown;
}

/** A disk or directory on one node. */
export interface LocalVolumeSource {
  readonly path: string;
  readonly fsType?: string;
}

/** Restricts which nodes can access the volume. */
export interface VolumeNodeAffinity {
  readonly required?: NodeSelector;
}

export interface PersistentVolumeStatus {
  readonly phase?: string;
  readonly message?: string;
  readonly reason?: string;
  readonly lastPhaseTransitionTime?: Time;
}

/** PersistentVolumes: storage that outlives Pods. */
export const persistentvolumes = defineResource<PersistentVolume>(
  'v1', 'PersistentVolume', { shortNames: ['pv'], namespaced: false },
);
