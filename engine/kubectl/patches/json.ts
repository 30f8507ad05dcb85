// The JSON value type, and comparisons used to compute patches.
// Upstream: Go's reflect.DeepEqual, applied to values decoded by encoding/json.

export type Json = Readonly<Record<string, unknown>>;

export function isMap(value: unknown): value is Json {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Copies an object without one field. */
export function without<T extends object>(map: T, key: keyof T & string): T {
  return Object.fromEntries(
    Object.entries(map).filter(([name]) => name !== key),
  ) as T;
}

/** Deep equality. An empty list is not equal to a missing one. */
export function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length
      && a.every((item, index) => isSame(item, b[index]));
  }
  if (!isMap(a) || !isMap(b)) return false;
  const keys = Object.keys(a);
  return keys.length === Object.keys(b).length && keys.every((key) =>
    Object.hasOwn(b, key) && isSame(a[key], b[key]));
}

/** Returns 'list', 'null' or the value's `typeof`. Only values of the same kind
 *  can be merged. */
export function kindOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'list' : typeof value;
}
