// Removes the fields of a custom resource that its schema does not declare.
// Upstream: apiextensions-apiserver/pkg/apiserver/schema/pruning/algorithm.go
// and defaulting/prunenulls.go. The results match upstream's. Unchanged
// subtrees are shared, not copied.

import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import { isRecord } from '../validation/decode.ts';

type Schema = JSONSchemaProps | undefined;
type Path = readonly (string | number)[];

const PRESERVES = 'x-kubernetes-preserve-unknown-fields';
const EMBEDS = 'x-kubernetes-embedded-resource';
/** Fields that every API object has, even if its schema omits them. */
const META = ['apiVersion', 'kind', 'metadata'];

/** Returns the schema of a field, or undefined if it has none. */
export function schemaAt(schema: Schema, name: string): Schema {
  const { properties = {}, additionalProperties } = schema ?? {};
  if (Object.hasOwn(properties, name)) return properties[name];
  return typeof additionalProperties === 'object'
    ? additionalProperties : undefined;
}

/** Prunes a whole object and appends the paths of its unknown fields to
 *  `unknown`. */
export function pruneObject(
  object: object,
  schema: JSONSchemaProps,
  unknown: string[],
): object {
  const root = { ...schema, [EMBEDS]: true };
  return prune(object, root, [], unknown, false) as object;
}

/** Prunes one value. `isKept` is true for the items of a list that has
 *  x-kubernetes-preserve-unknown-fields. */
function prune(
  value: unknown,
  schema: Schema,
  path: Path,
  unknown: string[],
  isKept: boolean,
): unknown {
  const keeps = isKept || schema?.[PRESERVES] === true;
  if (keeps && schema === undefined) return value;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown, index) =>
      prune(item, schema?.items, [...path, index], unknown, keeps));
    return items.some((item, index) => item !== value[index]) ? items : value;
  }
  if (!isRecord(value)) return value;
  const kept: [string, unknown][] = [];
  let isSame = true;
  for (const [name, sent] of Object.entries(value)) {
    const below = [...path, name];
    const inner = schemaAt(schema, name);
    let found = sent;
    if (schema?.[EMBEDS] !== true || !META.includes(name)) {
      if (isKnown(schema, name)) {
        found = isEmptyNull(sent, inner)
          ? undefined : prune(sent, inner, below, unknown, false);
      } else if (!keeps) {
        found = undefined;
        unknown.push(textOf(below));
      }
    }
    if (found !== sent) isSame = false;
    if (found !== undefined) kept.push([name, found]);
  }
  return isSame ? value : Object.fromEntries(kept);
}

function isKnown(schema: Schema, name: string): boolean {
  const { properties = {}, additionalProperties } = schema ?? {};
  return Object.hasOwn(properties, name) || Boolean(additionalProperties);
}

/** Whether the value is null in a field that is not nullable and has no
 *  default. */
function isEmptyNull(value: unknown, schema: Schema): boolean {
  return value === null && schema !== undefined && schema.nullable !== true
    && schema.default === undefined;
}

/** Formats a field path, such as 'spec.items[0].name'. */
function textOf(path: Path): string {
  return path.map((step) => (typeof step === 'number' ? `[${step}]` : step))
    .join('.').replaceAll('.[', '[');
}
