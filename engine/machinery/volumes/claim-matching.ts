// Matches PersistentVolumeClaims with PersistentVolumes. The volume binder and
// the scheduler share these rules.
// Upstream: component-helpers/storage/volume/{helpers,pv_helpers}.go.

import { matchesNodeSelector } from '../api/node-affinity.ts';
import { compareQuantities } from '../api/quantity.ts';
import { matches } from '../api/selectors.ts';
import type { StorageClass } from '../api/storagev1.ts';
import type * as v1 from '../api/v1.ts';
import { referenceTo } from '../events/event-reference.ts';

export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
/** The annotation that names the node for which to provision the volume. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
/** The annotation that names the provisioner that should create the volume. */
export const ASKED_OF = 'volume.kubernetes.io/storage-provisioner';
/** The annotation that names the provisioner that created the volume and will
 *  delete it. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
/** The provisioner of the cluster's default StorageClass. */
export const LOCAL_PATH = 'rancher.io/local-path';
/** The provisioner name of a class whose volumes are created manually. */
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** The finalizers that protect volumes and claims in use, by resource name. */
export const PROTECTION: Readonly<Record<string, string>> = {
  persistentvolumes: 'kubernetes.io/pv-protection',
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
};

const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class';
export const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

type Stored = v1.PersistentVolume | v1.PersistentVolumeClaim;

/** Returns the name of the StorageClass, or '' for storage without a class. */
export function classNameOf({ metadata, spec }: Stored): string {
  return metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName ?? '';
}

/** Whether the claim specifies a StorageClass, even an empty one. */
export function namesClass(
  { metadata, spec }: v1.PersistentVolumeClaim,
): boolean {
  return metadata.annotations?.[BETA_CLASS] !== undefined
    || spec.storageClassName !== undefined;
}

export function isDefaultClass({ metadata }: StorageClass): boolean {
  return metadata.annotations?.[DEFAULT_CLASS] === 'true';
}

/** Returns the default StorageClass, or the newest if several are marked
 *  default. */
export function defaultClassOf(
  classes: readonly StorageClass[],
): StorageClass | undefined {
  const [first, ...others] = classes.filter(isDefaultClass);
  return others.reduce((best, each) => (isYounger(each, best) ? each : best),
    first!);
}

function isYounger({ metadata: a }: StorageClass, b: StorageClass): boolean {
  const [made, before] = [a.creationTimestamp, b.metadata.creationTimestamp];
  return made === before ? a.name < b.metadata.name : made > before;
}

/** Whether claims of this class stay unbound until the scheduler has chosen a
 *  node for their Pod. */
export function waitsForConsumer(found: StorageClass | undefined): boolean {
  return found?.volumeBindingMode === 'WaitForFirstConsumer';
}

/** Whether the binding is recorded on both the claim and the volume. */
export function isFullyBound(
  { metadata, spec }: v1.PersistentVolumeClaim,
): boolean {
  return Boolean(spec.volumeName)
    && metadata.annotations?.[BIND_COMPLETED] !== undefined;
}

/** Whether the volume is bound to this claim or reserved for its name. */
export function isFor(
  { spec: { claimRef } }: v1.PersistentVolume,
  { metadata }: v1.PersistentVolumeClaim,
): boolean {
  return claimRef?.name === metadata.name
    && claimRef.namespace === metadata.namespace
    && (!claimRef.uid || claimRef.uid === metadata.uid);
}

/** Returns a copy of the volume that is bound to the claim. If the volume is
 *  already bound to the claim, returns it unchanged. */
export function givenTo(
  volume: v1.PersistentVolume,
  claim: v1.PersistentVolumeClaim,
): v1.PersistentVolume {
  const { metadata, spec } = volume;
  if (isFor(volume, claim) && spec.claimRef?.uid === claim.metadata.uid) {
    return volume;
  }
  const annotations = isFor(volume, claim) ? metadata.annotations
    : { ...metadata.annotations, [BOUND_BY_CONTROLLER]: 'yes' };
  return {
    ...volume,
    metadata: annotations === undefined
      ? metadata : { ...metadata, annotations },
    spec: { ...spec, claimRef: referenceTo(claim) },
  };
}

export function storageOf(list: v1.ResourceList | undefined): string {
  return list?.['storage'] ?? '0';
}

/** Whether Pods on this node can access the volume. */
export function reaches(
  { spec: { nodeAffinity } }: v1.PersistentVolume,
  node: v1.Node,
): boolean {
  const required = nodeAffinity?.required;
  return required === undefined || matchesNodeSelector(required, node);
}

/** Returns why a volume does not satisfy a claim, or undefined if it does. */
export function mismatch(
  volume: v1.PersistentVolume,
  claim: v1.PersistentVolumeClaim,
): string | undefined {
  const { metadata: { name, deletionTimestamp }, spec } = volume;
  if (deletionTimestamp) return `the volume is marked for deletion "${name}"`;
  if (!isLargeEnough(volume, claim)) return 'requested PV is too small';
  if (classNameOf(volume) !== classNameOf(claim)) {
    return 'storageClassName does not match';
  }
  if (spec.volumeMode !== claim.spec.volumeMode) {
    return 'incompatible volumeMode';
  }
  return hasModes(volume, claim) ? undefined : 'incompatible accessMode';
}

function isLargeEnough(
  { spec }: v1.PersistentVolume,
  claim: v1.PersistentVolumeClaim,
): boolean {
  return compareQuantities(storageOf(spec.capacity),
    storageOf(claim.spec.resources?.requests)) >= 0;
}

function hasModes(
  { spec: { accessModes = [] } }: v1.PersistentVolume,
  { spec: { accessModes: wanted = [] } }: v1.PersistentVolumeClaim,
): boolean {
  return wanted.every((mode) => accessModes.includes(mode));
}

/** Returns the volume that is reserved for the claim, or else the smallest free
 *  one that satisfies it. If `node` is given, the volume must be accessible
 *  from that node. */
export function bestVolume(
  claim: v1.PersistentVolumeClaim,
  volumes: readonly v1.PersistentVolume[],
  node?: v1.Node,
): v1.PersistentVolume | undefined {
  const kept = keptFor(claim, volumes);
  if (kept !== undefined) {
    return node === undefined || reaches(kept, node) ? kept : undefined;
  }
  const { selector } = claim.spec;
  return volumes.filter((volume) => volume.spec.claimRef === undefined
    && mismatch(volume, claim) === undefined
    && (selector === undefined || matches(selector, volume))
    && (node === undefined || reaches(volume, node)))
    .sort(byModesAndSize)[0];
}

export function keptFor(
  claim: v1.PersistentVolumeClaim,
  volumes: readonly v1.PersistentVolume[],
): v1.PersistentVolume | undefined {
  return volumes.find((volume) => isFor(volume, claim)
    && !volume.metadata.deletionTimestamp && isLargeEnough(volume, claim)
    && volume.spec.volumeMode === claim.spec.volumeMode);
}

/** Sorts by number of access modes and then by size, so that larger and more
 *  capable volumes stay free for the claims that need them. */
function byModesAndSize(
  { spec: a }: v1.PersistentVolume,
  { spec: b }: v1.PersistentVolume,
): number {
  return (a.accessModes?.length ?? 0) - (b.accessModes?.length ?? 0)
    || compareQuantities(storageOf(a.capacity), storageOf(b.capacity));
}

/** The names of the claims that a Pod mounts. */
export function claimsOf({ spec }: v1.Pod): readonly string[] {
  return (spec.volumes ?? []).flatMap(({ persistentVolumeClaim: source }) =>
    (source === undefined ? [] : [source.claimName]));
}
