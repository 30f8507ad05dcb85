// Applies a kustomization's strategic merge patches and JSON patches.
// Upstream: kustomize PatchTransformer. The patches match upstream's, but a
// target's name supports only `.*` and `|`, not full regular expressions.

import { resourceOfKind } from '../../machinery/api/resource.ts';
import { matchesText } from '../../machinery/api/selectors.ts';
import { UsageError } from '../errors.ts';
import { documentsIn } from '../manifests/documents.ts';
import { isMap } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';
import type { Schema } from '../patch-schema.ts';
import { kindOf, textAt } from './build-item.ts';
import type { BuildItem } from './build-item.ts';
import { listAt } from './kustomization.ts';
import type { Kustomization } from './kustomization.ts';
import { changedByAll } from './json-patch.ts';

export function patchedItems(
  place: Kustomization,
  items: readonly BuildItem[],
  schema: Schema,
): readonly BuildItem[] {
  const { kustomization, read } = place;
  const given = [
    ...listAt(kustomization, 'patchesStrategicMerge').map((source) =>
      (String(source).includes('\n') ? { patch: source } : { path: source })),
    ...listAt(kustomization, 'patches'),
    ...listAt(kustomization, 'patchesJson6902'),
  ].filter(isMap);
  let result = items;
  for (const { path, patch, target } of given) {
    const text = typeof path === 'string' ? read(path) : String(patch ?? '');
    const { values, problem } = documentsIn(text);
    if (problem !== undefined) {
      throw new UsageError(`unable to parse SM or JSON patch from [${text
      }]: ${problem}`);
    }
    for (const value of values) {
      result = withPatch(result, value, isMap(target) ? target : undefined,
        schema);
    }
  }
  return result;
}

function withPatch(
  items: readonly BuildItem[],
  patch: unknown,
  target: Json | undefined,
  schema: Schema,
): readonly BuildItem[] {
  const isMeant = target === undefined ? meantBy(patch)
    : (item: BuildItem) => isSelected(item, target);
  if (target === undefined && !items.some(isMeant)) {
    const name = [textAt(patch, 'kind'), textAt(patch, 'metadata', 'name')]
      .join('/');
    throw new UsageError(`no matches for Id ${name}; failed to find unique `
      + `target for patch ${name}`);
  }
  return items.flatMap((item) => {
    if (!isMeant(item)) return [item];
    if (isMap(patch) && patch['$patch'] === 'delete') return [];
    return [{ ...item, object: changed(item, patch, schema) }];
  });
}

/** Matches the object that has the same kind and name as the patch. This is
 *  used for a patch without a `target`. */
function meantBy(patch: unknown): (item: BuildItem) => boolean {
  const name = textAt(patch, 'metadata', 'name');
  return (item) => kindOf(item) === textAt(patch, 'kind')
    && item.names.includes(name);
}

/** Whether an object matches a target's type, name, namespace and selectors. */
export function isSelected(item: BuildItem, target: Json): boolean {
  const { object, names } = item;
  const fits = (wanted: string, ...found: readonly string[]): boolean =>
    wanted === '' || found.some((text) => isLike(text, wanted));
  const [version = '', group = ''] = textAt(object, 'apiVersion').split('/')
    .reverse();
  const { labels, annotations } = object['metadata'] as {
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  return fits(textAt(target, 'kind'), kindOf(item))
    && fits(textAt(target, 'group'), group)
    && fits(textAt(target, 'version'), version)
    && fits(textAt(target, 'name'), ...names)
    && fits(textAt(target, 'namespace'),
      textAt(object, 'metadata', 'namespace'))
    && matchesText(textAt(target, 'labelSelector'), labels)
    && matchesText(textAt(target, 'annotationSelector'), annotations);
}

/** Matches a pattern in which `.*` is a wildcard and `|` separates choices. */
function isLike(text: string, wanted: string): boolean {
  return wanted.split('|').some((one) => {
    const parts = one.split('.*');
    const [first = ''] = parts;
    if (parts.length === 1) return text === first;
    if (!text.startsWith(first)) return false;
    let at = first.length;
    for (const part of parts.slice(1, -1)) {
      const found = text.indexOf(part, at);
      if (found < 0) return false;
      at = found + part.length;
    }
    const last = parts.at(-1)!;
    return text.length - last.length >= at && text.endsWith(last);
  });
}

/** Applies a patch. A strategic merge patch cannot change the name or kind. */
function changed({ object }: BuildItem, patch: unknown, schema: Schema): Json {
  if (Array.isArray(patch)) return changedByAll(object, patch, schema);
  if (!isMap(patch)) throw new UsageError('a patch is a map or a list');
  const { apiVersion, kind } = object;
  const resource = resourceOfKind(String(apiVersion), String(kind));
  const struct = resource === undefined ? undefined : schema.rootOf(resource);
  const after = schema.patched(object, patch, struct);
  const name = textAt(object, 'metadata', 'name');
  const metadata = { ...after['metadata'] as Json, name };
  return { ...after, apiVersion, kind, metadata };
}
