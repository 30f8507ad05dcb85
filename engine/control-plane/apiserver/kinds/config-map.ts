// The ConfigMap kind: configuration data for containers.
// Upstream: pkg/registry/core/configmap, and validateConfigMap of
// pkg/apis/core/validation.

import { isEqual } from '../../../machinery/api/equal.ts';
import { configMapKey } from '../../../machinery/api/names.ts';
import { configmaps } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { age, columns } from '../printing/index.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';

const DATA_MAX = 1024 * 1024;

export const configMap = defineKind<v1.ConfigMap>({
  resource: configmaps,
  structs: `
ConfigMap: metadata !ObjectMeta, immutable *bool, data {}string,
  binaryData {}bytes
`,
  validation: {
    updateFirst: checkImmutable, isMetaRepeated: true, body: checkData,
  },
  printer: {
    columns: columns('Name', 'Data', 'Age'),
    cells: ({ metadata, data, binaryData }, now) => [
      metadata.name,
      Object.keys({ ...data, ...binaryData }).length,
      age(metadata.creationTimestamp, now),
    ],
  },
});

function checkData(object: v1.ConfigMap, at: Place): void {
  const { data = {}, binaryData = {} } = object;
  let size = 0;
  for (const [key, value] of Object.entries(data)) {
    const place = at.at('data').item(key);
    place.name(key, configMapKey);
    if (Object.hasOwn(binaryData, key)) {
      place.invalid(key, 'duplicate of key present in binaryData');
    }
    size += bytes(value);
  }
  for (const [key, value] of Object.entries(binaryData)) {
    at.at('binaryData').item(key).name(key, configMapKey);
    size += Math.floor(value.length * 3 / 4);
  }
  if (size > DATA_MAX) at.item('').tooLong(DATA_MAX);
}

/** Returns the UTF-8 length of a string. A surrogate pair is two UTF-16 code
 *  units and four bytes. */
function bytes(text: string): number {
  let size = text.length;
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit < 0x80) continue;
    size += unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 1 : 2;
  }
  return size;
}

function checkImmutable(
  object: v1.ConfigMap,
  old: v1.ConfigMap,
  at: Place,
): void {
  if (old.immutable !== true) return;
  for (const field of ['immutable', 'data', 'binaryData'] as const) {
    if (isEqual(object[field], old[field])) continue;
    at.at(field).forbidden('field is immutable when `immutable` is set');
  }
}
