// `kubectl describe` output for PersistentVolumes, PersistentVolumeClaims and
// StorageClasses.
// Upstream: pkg/describe. The lines and their order match kubectl's.

import type * as storagev1 from '../../machinery/api/storagev1.ts';
import { pods } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { modesText, writeClaim } from './claims.ts';
import type { Describer } from './describer.ts';
import {
  bracketed, longTime, NONE, pairsText, since, writeLabels, writeName, yesNo,
} from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';
import { writeSource } from './volumes.ts';

export const persistentVolumeClaim: Describer<v1.PersistentVolumeClaim> = {
  *write(sheet, claim, { client, now }) {
    writeName(sheet, claim);
    writeClaim(sheet, claim, 0, phaseOf(claim, now));
    const { name, namespace } = claim.metadata;
    const { items } = yield* client.resource(pods).list({ namespace });
    const users = items.filter(({ spec }) => spec.volumes?.some((volume) =>
      volume.persistentVolumeClaim?.claimName === name));
    sheet.list('Used By', users.map((user) => user.metadata.name).sort());
    const { conditions = [] } = claim.status ?? {};
    if (conditions.length === 0) return;
    sheet.line(0, 'Conditions:');
    sheet.table(1, ['Type', 'Status', 'LastProbeTime', 'LastTransitionTime',
      'Reason', 'Message'], conditions.map((each) => [
      `${each.type} `, `${each.status} `, `${longTime(each.lastProbeTime)} `,
      `${longTime(each.lastTransitionTime)} `, `${each.reason ?? ''} `,
      each.message ?? '',
    ]), ['----', '------', '-----------------', '------------------', '------',
      '-------']);
  },
};

function phaseOf(
  { metadata, status }: v1.PersistentVolumeClaim | v1.PersistentVolume,
  now: number,
): string {
  const { deletionTimestamp: deleted } = metadata;
  return deleted === undefined ? status?.phase ?? ''
    : `Terminating (lasts ${since(deleted, now)})`;
}

export const persistentVolume: Describer<v1.PersistentVolume> = {
  write(sheet, volume, { now }) {
    const { metadata, spec, status } = volume;
    const { claimRef: claim, capacity, nodeAffinity } = spec;
    sheet.field('Name', metadata.name);
    writeLabels(sheet, volume);
    sheet.field('Finalizers', bracketed(metadata.finalizers));
    sheet.field('StorageClass', spec.storageClassName ?? '');
    sheet.field('Status', phaseOf(volume, now));
    sheet.field('Claim', claim === undefined ? ''
      : `${claim.namespace}/${claim.name}`);
    sheet.field('Reclaim Policy', spec.persistentVolumeReclaimPolicy ?? '');
    sheet.field('Access Modes', modesText(spec.accessModes));
    if (spec.volumeMode !== undefined) {
      sheet.field('VolumeMode', spec.volumeMode);
    }
    sheet.field('Capacity', capacity?.['storage'] ?? '0');
    writeAffinity(sheet, nodeAffinity?.required);
    sheet.field('Message', status?.message ?? '');
    sheet.line(0, 'Source:');
    writeSource(sheet, spec);
  },
};

function writeAffinity(
  sheet: TabWriter,
  required: v1.NodeSelector | undefined,
): void {
  if (required === undefined) return sheet.field('Node Affinity', NONE);
  sheet.field('Node Affinity', '');
  const terms = required.nodeSelectorTerms;
  sheet.field('Required Terms', terms.length === 0 ? NONE : '', 1);
  for (const [i, { matchExpressions = [] }] of terms.entries()) {
    sheet.list(`Term ${i}`, matchExpressions.map(
      ({ key, operator, values = [] }) => `${key} ${operator.toLowerCase()}${
        values.length === 0 ? '' : ` [${values.join(', ')}]`}`), 2);
  }
}

const DEFAULT_CLASS = ['storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class'];

export const storageClass: Describer<storagev1.StorageClass> = {
  write(sheet, object) {
    const { metadata: { name, annotations = {} } } = object;
    const isDefault = DEFAULT_CLASS.some((key) => annotations[key] === 'true');
    sheet.field('Name', name);
    sheet.field('IsDefaultClass', isDefault ? 'Yes' : 'No');
    sheet.field('Annotations', pairsText(annotations));
    sheet.field('Provisioner', object.provisioner);
    sheet.field('Parameters', pairsText(object.parameters));
    sheet.field('AllowVolumeExpansion', yesNo(object.allowVolumeExpansion));
    const { mountOptions = [], reclaimPolicy, volumeBindingMode } = object;
    const none = mountOptions.length === 0 ? [NONE] : [];
    sheet.line(0, 'MountOptions:', ...none);
    for (const option of mountOptions) sheet.line(1, option);
    if (reclaimPolicy !== undefined) {
      sheet.field('ReclaimPolicy', reclaimPolicy);
    }
    if (volumeBindingMode !== undefined) {
      sheet.field('VolumeBindingMode', volumeBindingMode);
    }
    const { allowedTopologies: topologies } = object;
    if (topologies === undefined) return;
    sheet.field('AllowedTopologies', topologies.length === 0 ? NONE : '');
    for (const [i, { matchLabelExpressions = [] }] of topologies.entries()) {
      sheet.list(`Term ${i}`, matchLabelExpressions.map(({ key, values }) =>
        `${key} in [${values.join(', ')}]`), 1);
    }
  },
};
