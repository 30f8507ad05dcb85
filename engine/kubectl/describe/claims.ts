// `kubectl describe` output for the spec of a PersistentVolumeClaim, whether
// standalone or a template in a Pod's ephemeral volume.
// Upstream: pkg/describe printPersistentVolumeClaim. The output matches
// kubectl's.

import type * as v1 from '../../machinery/api/v1.ts';
import { annotationLines, bracketed, pairs } from './format-values.ts';
import type { TabWriter } from './tab-writer.ts';

type Claim = Pick<v1.PersistentVolumeClaim, 'spec'> & {
  readonly metadata?: Partial<v1.PersistentVolumeClaim['metadata']>;
  readonly status?: v1.PersistentVolumeClaim['status'];
};

/** Prints a claim's fields. `phase` is omitted for a claim template. */
export function writeClaim(
  sheet: TabWriter,
  { metadata = {}, spec, status }: Claim,
  level: number,
  phase?: string,
): void {
  const field = (name: string, value: unknown): void =>
    sheet.field(name, value, level);
  field('StorageClass', spec.storageClassName ?? '');
  if (phase !== undefined) field('Status', phase);
  field('Volume', spec.volumeName ?? '');
  sheet.list('Labels', pairs(metadata.labels), level);
  sheet.list('Annotations', annotationLines(metadata.annotations), level);
  if (phase !== undefined) field('Finalizers', bracketed(metadata.finalizers));
  const isBound = Boolean(spec.volumeName);
  field('Capacity', isBound ? status?.capacity?.['storage'] ?? '0' : '');
  field('Access Modes', isBound ? modesText(status?.accessModes) : '');
  if (spec.volumeMode !== undefined) field('VolumeMode', spec.volumeMode);
  const { dataSource } = spec;
  if (dataSource === undefined) return;
  sheet.line(level, 'DataSource:');
  const { apiGroup, kind, name } = dataSource;
  if (apiGroup !== undefined) sheet.field('APIGroup', apiGroup, level + 1);
  sheet.field('Kind', kind, level + 1);
  sheet.field('Name', name, level + 1);
}

const MODES = ['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany',
  'ReadWriteOncePod'];
const SHORT = ['RWO', 'ROX', 'RWX', 'RWOP'];

/** Abbreviates access modes, such as 'RWO,ROX'. */
export function modesText(modes: readonly string[] = []): string {
  return SHORT.filter((_, i) => modes.includes(MODES[i]!)).join(',');
}
