// Reads the server's OpenAPI schemas for `kubectl explain`.
// Upstream: kube-openapi and kubectl/pkg/explain/v2.

import { FIELD_WORDS_FROM_N } from './field-descriptions-n-z.ts';
import { FIELD_WORDS_TO_M } from './field-descriptions-a-m.ts';
import { WORDS_FROM_N } from './type-descriptions-n-z.ts';
import { WORDS_TO_M } from './type-descriptions-a-m.ts';

export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly enum?: readonly unknown[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
}
export type Schemas = Readonly<Record<string, Schema>>;

/** Returns the name of the type that a `$ref` points to, such as 'PodSpec'. */
export function nameOf({ $ref = '' }: Schema): string {
  return $ref.slice($ref.lastIndexOf('/') + 1);
}

/** The schema of a field's value or, for a list or map, of its items. */
export function innermost(schema: Schema): Schema {
  const inner = schema.items ?? schema.additionalProperties;
  return inner === undefined ? schema : innermost(inner);
}

/** Formats a type in Go syntax, such as '[]Container' or
 *  'map[string]string'. */
export function typeText(schema: Schema): string {
  const { items, additionalProperties: values, type = 'Object' } = schema;
  if (items !== undefined) return `[]${typeText(items)}`;
  if (values !== undefined) return `map[string]${typeText(values)}`;
  return nameOf(schema) || (type === 'object' ? 'Object' : type);
}

/** Descriptions, keyed by type ('PodSpec'), by type and field
 *  ('PodSpec.containers'), or by field name alone. */
const sentences: ReadonlyMap<string, string> = new Map(
  [FIELD_WORDS_TO_M, FIELD_WORDS_FROM_N, WORDS_TO_M, WORDS_FROM_N].join('')
    .replaceAll(/\n {2}/g, ' ').trim().split(/\n+/)
    .map((line) => {
      const colon = line.indexOf(':');
      return [line.slice(0, colon), line.slice(colon + 2)] as const;
    }),
);

export function sentenceOf(type: string, field?: string): string | undefined {
  return field === undefined ? sentences.get(type)
    : sentences.get(`${type}.${field}`) ?? sentences.get(field);
}
