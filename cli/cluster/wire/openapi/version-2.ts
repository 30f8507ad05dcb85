// Merges the OpenAPI v3 documents into the single v2 document. kubectl uses the
// v2 document to validate the items of a `kind: List`, and older clients use it
// for everything.
// Upstream: apiextensions-apiserver/pkg/controller/openapi/v2, which drops the
// parts of a CRD's schema that v2 cannot express.

import { COMPONENTS, mapValues } from './schema.ts';
import type { Document, Operation, Schema, Schemas } from './schema.ts';

export interface SwaggerParameter {
  readonly name: string;
  readonly in: 'body' | 'path' | 'query';
  readonly required?: true;
  readonly type?: string;
  readonly schema?: Schema;
}

export interface SwaggerOperation {
  readonly operationId: string;
  readonly consumes: readonly string[];
  readonly produces: readonly string[];
  readonly parameters: readonly SwaggerParameter[];
  readonly responses: Readonly<Record<string, {
    readonly description: string;
    readonly schema: Schema;
  }>>;
}

export interface Swagger {
  readonly swagger: '2.0';
  readonly info: object;
  readonly paths:
    Readonly<Record<string, Readonly<Record<string, SwaggerOperation>>>>;
  readonly definitions: Schemas;
}

export function version2(documents: readonly Document[]): Swagger {
  const all = <T>(part: (document: Document) => Record<string, T>) =>
    Object.fromEntries(documents.flatMap((one) => Object.entries(part(one))));
  const definitions: Record<string, Schema> = {};
  for (const [name, schema] of documents.flatMap(({ components }) =>
    Object.entries(components.schemas))) {
    // A schema can appear in several documents. Keep the more complete copy,
    // because only the document of the schema's own group lists its kind.
    const isKnown = Object.keys(definitions[name] ?? {}).length
      > Object.keys(schema).length;
    if (!isKnown) definitions[name] = schema;
  }
  return {
    swagger: '2.0',
    info: documents[0]?.info ?? {},
    paths: mapValues(all(({ paths }) => paths),
      (operations) => mapValues(operations, operationOf)),
    definitions: mapValues(definitions, schemaOf),
  };
}

function operationOf(
  { parameters, requestBody, responses, ...rest }: Operation,
): SwaggerOperation {
  const bodies = requestBody?.content ?? {};
  return {
    ...rest,
    consumes: Object.keys(bodies),
    produces: Object.keys(Object.values(responses)[0]!.content),
    parameters: [
      ...parameters.map(({ schema, ...own }) => ({ ...own, ...schema })),
      ...Object.values(bodies).slice(0, 1).map(({ schema }) =>
        ({ name: 'body', in: 'body' as const, schema: schemaOf(schema) })),
    ],
    responses: mapValues(responses, ({ description, content }) =>
      ({ description, schema: schemaOf(Object.values(content)[0]!.schema) })),
  };
}

const NOT_IN_VERSION_2 = new Set([
  'additionalProperties', 'allOf', 'anyOf', 'items', 'not', 'nullable', 'oneOf',
  'properties', 'required', 'type',
]);

function schemaOf(schema: Schema): Schema {
  const { type, items, properties, additionalProperties: values } = schema;
  const plain = Object.fromEntries(Object.entries(schema)
    .filter(([keyword]) => !NOT_IN_VERSION_2.has(keyword)));
  const reference = schema.$ref ?? schema.allOf?.[0]?.$ref;
  if (reference !== undefined) {
    return { ...plain, $ref: reference.replace(COMPONENTS, '#/definitions/') };
  }
  // Omit the type where clients would otherwise reject a null or an unknown
  // field that the server accepts.
  const isOpen = schema.nullable === true || (type === 'array' && !items)
    || schema['x-kubernetes-preserve-unknown-fields'] === true;
  if (isOpen) return plain;
  const required = schema.required?.filter((name) => {
    const { nullable, default: preset } = properties?.[name] ?? {};
    return nullable !== true && preset === undefined;
  });
  // In v2, Quantity and IntOrString are strings, which also accept numbers.
  const isText = type === undefined && schema['oneOf'] !== undefined;
  return {
    ...plain,
    ...type !== undefined ? { type } : isText && { type: 'string' },
    ...required?.length && { required },
    ...items && { items: schemaOf(items) },
    ...properties && { properties: mapValues(properties, schemaOf) },
    ...typeof values === 'object' && { additionalProperties: schemaOf(values) },
  };
}
