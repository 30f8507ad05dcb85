// Applies a schema's defaults to a custom resource.
// Upstream:
// apiextensions-apiserver/pkg/apiserver/schema/defaulting/algorithm.go. The
// results match upstream's. Subtrees that need no defaults are shared, not
// copied.

import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import { isRecord } from '../validation/decode.ts';
import { schemaAt } from './prune.ts';

type Schema = JSONSchemaProps | undefined;

export function withDefaults(value: unknown, schema: Schema): unknown {
  if (schema === undefined) return value;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown) => fillOne(item, schema.items));
    return items.some((item, index) => item !== value[index]) ? items : value;
  }
  if (!isRecord(value)) return value;
  const { properties = {} } = schema;
  const absent = Object.keys(properties)
    .filter((name) => !Object.hasOwn(value, name));
  const entries = [...Object.keys(value), ...absent].map((name) =>
    [name, fillOne(value[name], schemaAt(schema, name))] as const)
    .filter(([, found]) => found !== undefined);
  const isSame = entries.every(([name, found]) => found === value[name]);
  return isSame ? value : Object.fromEntries(entries);
}

/** Uses the schema's default if the value is absent, or if it is null and the
 *  field is not nullable. Then applies the defaults of nested fields. */
function fillOne(value: unknown, schema: Schema): unknown {
  const isMissing = value === undefined
    || (value === null && schema?.nullable !== true);
  const own = isMissing ? schema?.default ?? value : value;
  return own === undefined ? undefined : withDefaults(own, schema);
}
