// Encodes the OpenAPI v2 document as protobuf, the only format in which
// client-go requests it. The encoding uses Google's gnostic messages, in which
// a JSON object is a list of named values and an extension's value is YAML.

import { messageIn } from '../protobuf/messages.ts';
import { mapValues } from './schema.ts';
import type { Schema } from './schema.ts';
import type {
  Swagger, SwaggerOperation, SwaggerParameter,
} from './version-2.ts';

export function encodeSwagger(
  { swagger, info, paths, definitions }: Swagger,
): Uint8Array {
  return messageIn('OpenAPIv2', 'Document')!.encode({
    swagger,
    info,
    paths: {
      path: named(paths, (operations) => mapValues(operations, operationOf)),
    },
    definitions: { additional_properties: named(definitions, schemaOf) },
  }).finish();
}

function named<T>(
  record: Readonly<Record<string, T>>,
  change: (value: T) => object,
): readonly object[] {
  return Object.entries(record)
    .map(([name, value]) => ({ name, value: change(value) }));
}

/** Wraps a value as a gnostic Any, which holds YAML. JSON is valid YAML. */
function anyOf(value: unknown): object {
  return { yaml: JSON.stringify(value) };
}

function extensionsOf(holder: object): readonly object[] {
  return named(Object.fromEntries(Object.entries(holder)
    .filter(([name]) => name.startsWith('x-'))), anyOf);
}

function operationOf(operation: SwaggerOperation): object {
  const { operationId, consumes, produces, parameters, responses } = operation;
  return {
    operation_id: operationId, consumes, produces,
    parameters: parameters.map((each) => ({ parameter: parameterOf(each) })),
    responses: {
      response_code: named(responses, ({ description, schema }) =>
        ({ response: { description, schema: { schema: schemaOf(schema) } } })),
    },
    vendor_extension: extensionsOf(operation),
  };
}

function parameterOf({ schema, ...own }: SwaggerParameter): object {
  return schema === undefined
    ? { non_body_parameter: { [`${own.in}_parameter_sub_schema`]: own } }
    : { body_parameter: { ...own, schema: schemaOf(schema) } };
}

function schemaOf(schema: Schema): object {
  const {
    $ref, type, format, description, required, items, properties,
    additionalProperties: values,
  } = schema;
  return {
    _ref: $ref, format, description, required,
    type: type && { value: [type] },
    enum: (schema['enum'] as unknown[] | undefined)?.map(anyOf),
    items: items && { schema: [schemaOf(items)] },
    properties: properties
      && { additional_properties: named(properties, schemaOf) },
    additional_properties: typeof values === 'object'
      ? { schema: schemaOf(values) } : undefined,
    vendor_extension: extensionsOf(schema),
  };
}
