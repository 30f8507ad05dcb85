// Derives a custom resource's server-side apply merge rules from its schema.
// Upstream: apiextensions-apiserver's buildOpenAPIModelsForApply.

import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import type { Field, Struct, Type } from '../schema/index.ts';
import type { Shape } from './merge-schema.ts';

const ANY: Type = { kind: 'scalar', name: 'any', isText: false };
const LIST: Type = { kind: 'list', of: ANY };
const MAP: Type = { kind: 'map', of: ANY };

const SCALARS: Readonly<Record<string, Type>> = {
  string: { kind: 'scalar', name: 'string', isText: true },
  boolean: { kind: 'scalar', name: 'bool', isText: false },
  integer: { kind: 'scalar', name: 'int64', isText: false },
};

/** Converts a schema to a Shape (its server-side apply merge rules). `meta`
 *  holds the Shapes of apiVersion, kind and metadata, and is passed only for
 *  the top-level object. */
export function customShape(
  schema: JSONSchemaProps | undefined,
  meta: Readonly<Record<string, Shape>> = {},
): Shape {
  const { type = '', items, additionalProperties: more } = schema ?? {};
  if (type === 'array') {
    const way = schema!['x-kubernetes-list-type'];
    const keys = way === 'map'
      ? schema!['x-kubernetes-list-map-keys'] : way === 'set' ? [] : undefined;
    const inner = customShape(items);
    const isAtomic = keys === undefined;
    return { type: LIST, keys, isAtomic, below: () => inner };
  }
  if (type !== 'object') {
    const scalar = Object.hasOwn(SCALARS, type) ? SCALARS[type] : undefined;
    return scalar && { type: scalar, isAtomic: false };
  }
  const isAtomic = schema!['x-kubernetes-map-type'] === 'atomic';
  const fields = new Map<string, Shape>(Object.entries({
    ...Object.fromEntries(Object.entries(schema!.properties ?? {})
      .map(([name, inner]) => [name, customShape(inner)])), ...meta,
  }));
  if (fields.size === 0) {
    const inner = customShape(typeof more === 'object' ? more : undefined);
    return { type: MAP, isAtomic, below: () => inner };
  }
  const isOpen = schema!['x-kubernetes-preserve-unknown-fields'] === true;
  return {
    type: MAP, struct: structWith(fields), isAtomic,
    below: (name) => (fields.has(name) || isOpen ? fields.get(name) : null),
  };
}

/** Builds a placeholder type definition that lists only the field names. */
function structWith(shapes: ReadonlyMap<string, Shape>): Struct {
  const fields = new Map([...shapes.keys()].map((name) =>
    [name, { name } as Field]));
  return { name: '', fields, list: [], filledIn: 0, isSpec: false };
}
