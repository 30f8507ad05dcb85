// `kubectl describe` output for each type of volume source.
// Upstream: pkg/describe describeVolumes. The output matches kubectl's, except
// that vendor-specific volumes, which no Pod can use here, are shown by name
// only.

import type * as v1 from '../../machinery/api/v1.ts';
import { milliValue } from '../../machinery/api/quantity.ts';
import { writeClaim } from './claims.ts';
import { NONE, pairs, UNSET } from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

/** A volume source's type, followed by the fields to print for it. */
type SourceRows = readonly [
  type: string, ...fields: (readonly [name: string, value: unknown])[],
];

type Source = Omit<v1.Volume, 'name' | 'csi'>
  & Pick<v1.PersistentVolume['spec'], 'local' | 'csi'>;

export function writeVolumes(
  sheet: TabWriter,
  volumes: readonly v1.Volume[] = [],
  isTemplate = false,
): void {
  const indent = isTemplate ? '  ' : '';
  if (volumes.length === 0) return sheet.field(`${indent}Volumes`, NONE);
  sheet.line(0, `${indent}Volumes:`);
  for (const { name, ...source } of volumes) {
    sheet.line(1, `${isTemplate ? ' ' : ''}${name}:`);
    writeSource(sheet, source);
  }
}

export function writeSource(sheet: TabWriter, source: Source): void {
  if (source.downwardAPI !== undefined) {
    return writeDownward(sheet, source.downwardAPI);
  }
  if (source.ephemeral !== undefined) {
    return writeEphemeral(sheet, source.ephemeral);
  }
  const told = plainSource(source) ?? claimSource(source);
  if (told === undefined) return sheet.line(1, '<unknown>');
  const [type, ...fields] = told;
  sheet.field('Type', type, 2);
  for (const [name, value] of fields) sheet.field(name, value, 2);
  if (source.csi === undefined) return;
  const attributes = (source.csi as v1.CSIVolumeSource).volumeAttributes;
  sheet.list('VolumeAttributes', pairs(attributes), 2);
}

function plainSource(
  { hostPath, emptyDir, secret, configMap, projected, nfs, local }: Source,
): SourceRows | undefined {
  if (hostPath !== undefined) {
    return ['HostPath (bare host directory volume)',
      ['Path', hostPath.path], ['HostPathType', hostPath.type ?? NONE]];
  }
  if (emptyDir !== undefined) {
    const { medium = '', sizeLimit = '0' } = emptyDir;
    return ["EmptyDir (a temporary directory that shares a pod's lifetime)",
      ['Medium', medium],
      ['SizeLimit', milliValue(sizeLimit) > 0 ? sizeLimit : UNSET]];
  }
  if (secret !== undefined) {
    return ['Secret (a volume populated by a Secret)',
      ['SecretName', secret.secretName ?? ''],
      ['Optional', secret.optional ?? false]];
  }
  if (configMap !== undefined) {
    return ['ConfigMap (a volume populated by a ConfigMap)',
      ['Name', configMap.name ?? ''],
      ['Optional', configMap.optional ?? false]];
  }
  if (projected !== undefined) {
    return ['Projected (a volume that contains injected data from multiple '
      + 'sources)', ...(projected.sources ?? []).flatMap(projection)];
  }
  if (nfs !== undefined) {
    return ['NFS (an NFS mount that lasts the lifetime of a pod)',
      ['Server', nfs.server], ['Path', nfs.path],
      ['ReadOnly', nfs.readOnly ?? false]];
  }
  if (local === undefined) return undefined;
  return ['LocalVolume (a persistent volume backed by local storage on a node)',
    ['Path', local.path]];
}

function projection(
  { secret, downwardAPI, configMap, serviceAccountToken }: v1.VolumeProjection,
): (readonly [string, unknown])[] {
  if (secret !== undefined) {
    return [['SecretName', secret.name ?? ''],
      ['Optional', secret.optional ?? false]];
  }
  if (downwardAPI !== undefined) return [['DownwardAPI', true]];
  if (configMap !== undefined) {
    return [['ConfigMapName', configMap.name ?? ''],
      ['Optional', configMap.optional ?? false]];
  }
  return [['TokenExpirationSeconds',
    serviceAccountToken?.expirationSeconds ?? 0]];
}

function claimSource(
  { persistentVolumeClaim: claim, csi: given, image }: Source,
): SourceRows | undefined {
  if (claim !== undefined) {
    return ['PersistentVolumeClaim (a reference to a PersistentVolumeClaim in '
      + 'the same namespace)', ['ClaimName', claim.claimName],
    ['ReadOnly', claim.readOnly ?? false]];
  }
  if (given !== undefined) {
    const csi = given as v1.CSIVolumeSource
      & { readonly volumeHandle?: string };
    const { driver, fsType = '', volumeHandle, readOnly = false } = csi;
    return ['CSI (a Container Storage Interface (CSI) volume source)',
      ['Driver', driver], ['FSType', fsType],
      ...(volumeHandle === undefined ? []
        : [['VolumeHandle', volumeHandle] as const]),
      ['ReadOnly', readOnly]];
  }
  if (image === undefined) return undefined;
  return ['Image (a container image or OCI artifact)',
    ['Reference', image.reference ?? ''],
    ['PullPolicy', image.pullPolicy ?? '']];
}

function writeEphemeral(
  sheet: TabWriter,
  { volumeClaimTemplate }: v1.EphemeralVolumeSource,
): void {
  sheet.field('Type', 'EphemeralVolume (an inline specification for a volume '
    + 'that gets created and deleted with the pod)', 2);
  if (volumeClaimTemplate === undefined) return;
  writeClaim(sheet, volumeClaimTemplate, 2);
}

function writeDownward(
  sheet: TabWriter,
  { items = [] }: v1.DownwardAPIVolumeSource,
): void {
  sheet.field('Type',
    'DownwardAPI (a volume populated by information about the pod)', 2);
  sheet.line(2, 'Items:');
  for (const { fieldRef, resourceFieldRef, path } of items) {
    const from = fieldRef?.fieldPath ?? resourceFieldRef?.resource ?? '';
    sheet.line(3, `${from} -> ${path}`);
  }
}
