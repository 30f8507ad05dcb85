// Sorts a custom resource's fields by name, the order in which they are stored.
// Upstream: Go's encoding/json, which sorts map keys when it serializes them.

import { isRecord } from '../validation/decode.ts';

/** Sorts object keys recursively. Returns the same value if it is already
 *  sorted. */
export function sortedFields<T>(value: T): T {
  if (Array.isArray(value)) {
    const items = value.map(sortedFields);
    return items.every((item, index) => item === value[index])
      ? value : items as T;
  }
  if (!isRecord(value)) return value;
  const names = Object.keys(value);
  const order = [...names].sort();
  const entries = order.map((name) => [name, sortedFields(value[name])]);
  const isSame = entries.every(([name, inner], index) =>
    name === names[index] && inner === value[name as string]);
  return isSame ? value : Object.fromEntries(entries) as T;
}
