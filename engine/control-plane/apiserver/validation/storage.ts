// Validation and printing shared by PVCs and PersistentVolumes: access modes,
// sizes and StorageClass names.
// Upstream: pkg/apis/core/validation and pkg/printers.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { dnsSubdomain } from '../../../machinery/api/names.ts';
import { milliValue } from '../../../machinery/api/quantity.ts';
import type { Place } from './place.ts';

export const UNSET = '<unset>';

const SHORT: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO', ReadOnlyMany: 'ROX', ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

/** Abbreviates access modes for tables, such as 'RWO,RWX'. */
export function modesText(modes: readonly string[] = []): string {
  return Object.keys(SHORT).filter((mode) => modes.includes(mode))
    .map((mode) => SHORT[mode]).join(',');
}

export function phaseText(
  { metadata, status }:
  ApiObject & { readonly status: { readonly phase?: string } },
): string {
  return metadata.deletionTimestamp ? 'Terminating' : status.phase ?? '';
}

export function checkAccessModes(
  modes: readonly string[] = [],
  at: Place,
): void {
  if (modes.length === 0) {
    return at.required('at least 1 access mode is required');
  }
  for (const mode of modes) at.oneOf(mode, Object.keys(SHORT).sort());
  if (modes.length === 1 || !modes.includes('ReadWriteOncePod')) return;
  at.forbidden('may not use ReadWriteOncePod with other access modes');
}

export function checkStorage(size: string | undefined, at: Place): void {
  if (size === undefined || milliValue(size) > 0) return;
  at.invalid(size, 'must be greater than zero');
}

export function checkClassName(name: string | undefined, at: Place): void {
  if (name) at.name(name, dnsSubdomain);
}

export function checkVolumeMode(mode: string | undefined, at: Place): void {
  if (mode !== undefined) at.oneOf(mode, ['Block', 'Filesystem']);
}
