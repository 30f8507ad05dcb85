// Kustomize's `replacements`: copies a field of one object, or a literal value,
// into fields of other objects.
// Upstream: kustomize api/filters/replacement and kyaml/yaml/match.go. The
// behavior matches upstream's, except that list elements are matched by exact
// value, and a path cannot descend into the contents of a string.

import { UsageError } from '../errors.ts';
import { documentsIn } from '../manifests/documents.ts';
import { isMap } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';
import { textAt } from './build-item.ts';
import type { BuildItem } from './build-item.ts';
import { listAt, textsAt } from './kustomization.ts';
import type { Kustomization } from './kustomization.ts';
import { isSelected } from './patches.ts';

export function replacedItems(
  place: Kustomization,
  items: readonly BuildItem[],
): readonly BuildItem[] {
  let result = items;
  for (const replacement of replacementsOf(place)) {
    const targets = listAt(replacement, 'targets').filter(isMap);
    const { source, sourceValue } = replacement;
    if ((!isMap(source) && sourceValue === undefined) || targets.length === 0) {
      throw new UsageError('replacements must specify a source and at least '
        + 'one target');
    }
    const value = isMap(source) ? valueOf(result, source) : sourceValue;
    for (const target of targets) result = withValue(result, target, value);
  }
  return result;
}

/** Returns the replacements, whether inline or in files named by `path`. */
function replacementsOf(
  { kustomization, read }: Kustomization,
): readonly Json[] {
  return listAt(kustomization, 'replacements').filter(isMap).flatMap((each) => {
    const { path } = each;
    if (typeof path !== 'string') return [each];
    const { values, problem } = documentsIn(read(path));
    if (problem !== undefined) throw new UsageError(problem);
    return values.flat().filter(isMap);
  });
}

function valueOf(items: readonly BuildItem[], source: Json): unknown {
  const { fieldPath, options, ...id } = source;
  const shown = idText(id);
  const found = items.filter((item) => isSelected(item, id));
  if (found.length !== 1) {
    const selector = fieldPath === undefined ? shown : `${shown}:${
      textAt(source, 'fieldPath')}`;
    throw new UsageError(found.length === 0 ? `nothing selected by ${selector}`
      : `multiple matches for selector ${selector}`);
  }
  const path = String(fieldPath ?? 'metadata.name');
  let value: unknown;
  changed(found[0]!.object, stepsOf(path), false, (old) => {
    value = old;
    return old;
  });
  if (value === undefined || value === null) {
    throw new UsageError(`fieldPath \`${path}\` is missing for replacement `
      + `source ${shown}`);
  }
  const { delimiter, index } = optionsIn(options);
  if (delimiter === '') return value;
  const part = String(value).split(delimiter)[index];
  if (part !== undefined) return part;
  throw new UsageError(`options.index ${index} is out of bounds for value ${
    value as string}`);
}

/** Formats a resource ID, like 'ConfigMap.[noVer].[noGrp]/settings.[noNs]'. */
function idText(id: Json): string {
  const part = (key: string, none: string): string =>
    textAt(id, key) || `[no${none}]`;
  return `${part('kind', 'Kind')}.${part('version', 'Ver')}.${
    part('group', 'Grp')}/${part('name', 'Name')}.${part('namespace', 'Ns')}`;
}

interface Options {
  readonly delimiter: string;
  readonly index: number;
  readonly create: boolean;
}

function optionsIn(options: unknown): Options {
  const { index, create } = (isMap(options) ? options : {}) as Json;
  return {
    delimiter: textAt(options, 'delimiter'), index: Number(index ?? 0),
    create: create === true,
  };
}

function withValue(
  items: readonly BuildItem[],
  target: Json,
  value: unknown,
): readonly BuildItem[] {
  const { select, reject, options } = target;
  if (!isMap(select)) {
    throw new UsageError('target must specify resources to select');
  }
  const rejected = [reject].flat().filter(isMap);
  const named = textsAt(target, 'fieldPaths');
  const paths = named.length > 0 ? named : ['metadata.name'];
  const how = optionsIn(options);
  return items.map((item) => {
    if (!isSelected(item, select)
      || rejected.some((each) => isSelected(item, each))) return item;
    const object = paths.reduce((before, path) =>
      replacedAt(before, path, value, how), item.object);
    const name = textAt(object, 'metadata', 'name');
    const names = item.names.at(-1) === name
      ? item.names : [...item.names, name];
    return { ...item, object, names };
  });
}

function replacedAt(
  object: Json,
  path: string,
  value: unknown,
  { delimiter, index, create }: Options,
): Json {
  let isFound = false;
  const after = changed(object, stepsOf(path), create, (old) => {
    isFound = true;
    if (delimiter === '') return likeOld(old, value);
    const parts = String(old ?? '').split(delimiter);
    if (index < 0) parts.unshift(String(value));
    else parts[Math.min(index, parts.length)] = String(value);
    return parts.join(delimiter);
  });
  if (isFound) return after as Json;
  throw new UsageError(`unable to find ${create ? 'or create ' : ''}field "${
    path}" in replacement target`);
}

/** Converts the new value to the old one's type, if it was a string or
 *  number. */
function likeOld(old: unknown, value: unknown): unknown {
  if (typeof value === 'object') return value;
  if (typeof old === 'string') return String(value);
  const isNumber = typeof old === 'number' && !Number.isNaN(Number(value));
  return isNumber ? Number(value) : value;
}

/** Splits a field path into steps. Examples:
 *  'spec.containers.[name=web].image', 'metadata.annotations.[a.b/c]' and
 *  'metadata.annotations.a\.b/c'. */
function stepsOf(path: string): readonly string[] {
  const steps = path.match(/\[[^\]]*\]|(?:\\.|[^.\\])+/g) ?? [];
  return steps.map((step) => {
    if (!step.startsWith('[')) return step.replace(/\\(.)/g, '$1');
    return step.includes('=') ? step : step.slice(1, -1);
  });
}

/** Changes every value that a path matches. `create` adds missing fields. */
function changed(
  value: unknown,
  [step, ...rest]: readonly string[],
  create: boolean,
  change: (old: unknown) => unknown,
): unknown {
  if (step === undefined) return change(value);
  const inner = (old: unknown): unknown => changed(old, rest, create, change);
  const [, key, wanted] = /^\[(.*?)=(.*)\]$/.exec(step) ?? [];
  const isListed = wanted !== undefined || step === '*' || /^\d+$/.test(step);
  if (!isListed) {
    if (!isMap(value) && !(create && value === undefined)) return value;
    const map = (value ?? {}) as Json;
    if (!create && !Object.hasOwn(map, step)) return value;
    return { ...map, [step]: inner(map[step]) };
  }
  const list = (Array.isArray(value) ? value : []) as readonly unknown[];
  const isMeant = (item: unknown, i: number): boolean => {
    if (wanted === undefined) return step === '*' || Number(step) === i;
    return String(key === '' ? item : (item as Json)?.[key!]) === wanted;
  };
  if (list.some(isMeant)) {
    return list.map((item, i) => (isMeant(item, i) ? inner(item) : item));
  }
  if (!create || step === '*') return value;
  return [...list, inner(key ? { [key]: wanted } : undefined)];
}
