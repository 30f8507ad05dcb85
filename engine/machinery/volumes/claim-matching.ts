// How claims and volumes find each other. The controller that binds them and
// the scheduler go by the same rules.
// Upstream: component-helpers/storage/volume/{helpers,pv_helpers}.go. Same.

import { matchesNodeSelector } from '../api/node-affinity.ts';
import { compareQuantities } from '../api/quantity.ts';
import { matches } from '../api/selectors.ts';
import type { StorageClass } from '../api/storagev1.ts';
import type * as v1 from '../api/v1.ts';
import { referenceTo } from '../events/event-reference.ts';

export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
/** For which node whoever makes the volume is to make it. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
/** Annotation that names who is to make the claim's volume. */
export const ASKED_OF = 'volume.kubernetes.io/storage-provisioner';
/** Annotation that names who has made the volume, and deletes it. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
/** Provisioner of the class that a cluster has from the start. */
export const LOCAL_PATH = 'rancher.io/local-path';
/** What a class is called whose claims get volumes that others have put
 *  there. */
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** What keeps them while they are in use, by plural. */
export const PROTECTION: Readonly<Record<string, string>> = {
  persistentvolumes: 'kubernetes.io/pv-protection',
  persistentvolumeclaims: 'kubernetes.io/pvc-protection',
};

const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class';
export const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

type Stored = v1.PersistentVolume | v1.PersistentVolumeClaim;

/** '' asks for storage without a class. */
export function classNameOf({ metadata, spec }: Stored): string {
  return metadata.annotations?.[BETA_CLASS] ?? spec.storageClassName ?? '';
}

/** Whether it says itself which class it wants, even none. */
export function namesClass(
  { metadata, spec }: v1.PersistentVolumeClaim,
): boolean {
  return metadata.annotations?.[BETA_CLASS] !== undefined
    || spec.storageClassName !== undefined;
}

export function isDefaultClass({ metadata }: StorageClass): boolean {
  return metadata.annotations?.[DEFAULT_CLASS] === 'true';
}

/** The youngest, if several say that they are. */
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

/** Whether claims of this class get no volume before the scheduler has chosen
 *  a node for their Pod. */
export function waitsForConsumer(found: StorageClass | undefined): boolean {
  return found?.volumeBindingMode === 'WaitForFirstConsumer';
}

/** Whether both ends of the binding are written. */
export function isFullyBound(
  { metadata, spec }: v1.PersistentVolumeClaim,
): boolean {
  return Boolean(spec.volumeName)
    && metadata.annotations?.[BIND_COMPLETED] !== undefined;
}

/** Whether the volume is this claim's, or kept for its name. */
export function isFor(
  { spec: { claimRef } }: v1.PersistentVolume,
  { metadata }: v1.PersistentVolumeClaim,
): boolean {
  return claimRef?.name === metadata.name
    && claimRef.namespace === metadata.namespace
    && (!claimRef.uid || claimRef.uid === metadata.uid);
}

/** The volume as the claim's; the same object if it is that already. */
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

/** Whether Pods of this node can reach it. */
export function reaches(
  { spec: { nodeAffinity } }: v1.PersistentVolume,
  node: v1.Node,
): boolean {
  const required = nodeAffinity?.required;
  return required === undefined || matchesNodeSelector(required, node);
}

/** Why a volume will not do for a claim; undefined if it will. */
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

/** The volume that the claim gets: the one that is kept for it, or else the
 *  smallest free one that suits it. If its Pod's `node` is known, only a volume
 *  that this node can reach. */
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

/** Puts volumes with few access modes first, and of these the small ones, so
 *  that the others stay free for claims that need them. */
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
