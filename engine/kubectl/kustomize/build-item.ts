// An object being transformed by a kustomize build, and accessors for its
// fields.
// Upstream: kustomize api/resource. As in upstream, an object remembers its
// earlier names, so that references to them still resolve.

import { isMap } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';

export interface BuildItem {
  readonly object: Json;
  /** Every name that the object has had, with the current one last. */
  readonly names: readonly string[];
  /** Whether a hash of its content is added to its name. */
  readonly isHashed: boolean;
}

export function itemOf(object: Json, isHashed = false): BuildItem {
  return { object, names: [textAt(object, 'metadata', 'name')], isHashed };
}

export function kindOf({ object }: BuildItem): string {
  return textAt(object, 'kind');
}

export function renamed(item: BuildItem, name: string): BuildItem {
  if (name === item.names.at(-1)) return item;
  const object = changedAt(item.object, ['metadata', 'name'], () => name);
  return { ...item, object, names: [...item.names, name] };
}

/** Returns the string at a path, or '' if there is none. */
export function textAt(value: unknown, ...path: readonly string[]): string {
  let found = value;
  for (const key of path) found = isMap(found) ? found[key] : undefined;
  return typeof found === 'string' ? found : '';
}

/** Returns a copy with the value at `path` changed, creating any missing
 *  maps. */
export function changedAt(
  object: Json,
  path: readonly string[],
  change: (value: unknown) => unknown,
): Json {
  const [key, ...rest] = path;
  if (key === undefined) return object;
  const before = object[key];
  const after = rest.length === 0 ? change(before)
    : changedAt(isMap(before) ? before : {}, rest, change);
  return after === before ? object : { ...object, [key]: after };
}

/** Applies `change` to every nested map, innermost first. `at` is the key of
 *  the field that holds the map, directly or in a list. */
export function changedMaps(
  value: unknown,
  at: string,
  change: (map: Json, at: string) => Json,
): unknown {
  if (Array.isArray(value)) {
    return value.map((item: unknown) => changedMaps(item, at, change));
  }
  if (!isMap(value)) return value;
  const entries = Object.entries(value).map(([key, inner]) =>
    [key, changedMaps(inner, key, change)]);
  return change(Object.fromEntries(entries) as Json, at);
}
