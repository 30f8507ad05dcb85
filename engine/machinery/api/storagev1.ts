// The types of storage.k8s.io/v1. Import them as a namespace, as in Go: `import
// type * as storagev1 from '…/api/storagev1.ts'`.
// Upstream: api/storage/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { ApiObject } from './meta.ts';

/** A class of storage that a claim can request by name. */
export interface StorageClass extends ApiObject {
  /** The provisioner that creates volumes of this class. */
  readonly provisioner: string;
  readonly parameters?: Readonly<Record<string, string>>;
  readonly reclaimPolicy?: string;
  readonly mountOptions?: readonly string[];
  readonly allowVolumeExpansion?: boolean;
  /** 'Immediate', or 'WaitForFirstConsumer' to bind only after a node has been
   *  chosen for the Pod. */
  readonly volumeBindingMode?: string;
  readonly allowedTopologies?: readonly TopologySelectorTerm[];
}

export interface TopologySelectorTerm {
  readonly matchLabelExpressions?: readonly TopologySelectorLabelRequirement[];
}

export interface TopologySelectorLabelRequirement {
  readonly key: string;
  readonly values: readonly string[];
}

/** StorageClasses, which describe the available types of storage. */
export const storageclasses = defineResource<StorageClass>(
  'storage.k8s.io/v1', 'StorageClass',
  { shortNames: ['sc'], namespaced: false },
);
