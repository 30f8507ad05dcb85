// Detects CEL validation rules in a schema. For an invalid object, adds
// upstream's error that says these rules were skipped.
// Upstream: apiextensions-apiserver/pkg/registry/customresource/strategy.go
// hasBlockingErr. The message matches upstream's, but CEL rules are never
// evaluated here.

import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import type { Place } from '../validation/place.ts';
import { NOWHERE } from './validate-value.ts';

/** Validation errors after which upstream does not evaluate CEL rules. */
const BLOCKING = [
  'FieldValueNotSupported', 'FieldValueRequired', 'FieldValueTooLong',
  'FieldValueTooMany', 'FieldValueTypeInvalid',
];

/** Adds the "some validation rules were not checked" error if the schema has
 *  CEL rules and the object has a blocking error. */
export function tellUnchecked(
  schema: JSONSchemaProps,
  { causes }: Place,
): void {
  const isBlocked = causes.some(({ reason }) => BLOCKING.includes(reason));
  if (!isBlocked || !hasRules(schema)) return;
  causes.push({
    reason: 'FieldValueInvalid',
    message: 'Invalid value: null: some validation rules were not checked '
      + 'because the object was invalid; correct the existing errors to '
      + 'complete validation',
    field: NOWHERE,
  });
}

/** Whether the schema or a nested schema has CEL validation rules. */
export function hasRules(schema: JSONSchemaProps): boolean {
  const { items, properties = {}, additionalProperties: more } = schema;
  return schema['x-kubernetes-validations'] !== undefined
    || (items !== undefined && hasRules(items))
    || Object.values(properties).some(hasRules)
    || (typeof more === 'object' && hasRules(more));
}
