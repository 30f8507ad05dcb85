// Validates a custom resource against its schema.
// Upstream: kube-openapi/pkg/validation/validate. The messages come from its
// errors package, as converted by
// apiextensions-apiserver/pkg/apiserver/validation. This simulator supports
// fewer formats. If a value matches none of a schema's alternatives, it reports
// the alternative with the fewest errors.

import { isEqual } from '../../../machinery/api/equal.ts';
import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import type { Cause } from '../validation/cause.ts';
import { isRecord } from '../validation/decode.ts';
import { Place } from '../validation/place.ts';
import { patternOf } from './regex-matcher.ts';

/** The field path shown in errors that belong to no particular field. */
export const NOWHERE = '<nil>';

/** Validates a value against a schema and adds the errors to `at.causes`. */
export function checkValue(
  value: unknown,
  schema: JSONSchemaProps,
  at: Place,
): void {
  checkType(value, schema, at);
  checkAlternatives(value, schema, at);
  if (typeof value === 'string') checkText(value, schema, at);
  if (typeof value === 'number') checkNumber(value, schema, at);
  if (Array.isArray(value)) checkItems(value, schema, at);
  const { enum: allowed } = schema;
  if (allowed !== undefined && !allowed.some((each) => isEqual(each, value))) {
    at.notSupported(value, allowed.map((each) =>
      (typeof each === 'string' ? each : JSON.stringify(each))));
  }
  if (isRecord(value)) checkFields(value, schema, at);
}

function wrong(at: Place, value: unknown, text: string): void {
  at.invalid(value, `${at.path} in body ${text}`);
}

function wrongType(at: Place, found: string, type: string): void {
  const shown = JSON.stringify(found);
  at.causes.push({
    reason: 'FieldValueTypeInvalid',
    message: `Invalid value: ${shown}: ${at.path} in body must be of type `
      + `${type}: ${shown}`,
    field: at.path,
  });
}

function typesOf(schema: JSONSchemaProps): readonly string[] {
  if (schema['x-kubernetes-int-or-string']) return ['integer', 'string'];
  return schema.type ? [schema.type] : [];
}

function checkType(value: unknown, schema: JSONSchemaProps, at: Place): void {
  const types = typesOf(schema);
  const found = typeNameOf(value);
  const isWell = types.length === 0 || types.includes(found)
    || (found === 'integer' && types.includes('number'))
    || (value === null && schema.nullable === true);
  if (!isWell) wrongType(at, found, types.join(','));
}

function typeNameOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  return Number.isInteger(value) ? 'integer' : typeof value;
}

const CLOCK = '\\d\\d:\\d\\d';

/** The supported string formats and the patterns that they must match. */
const FORMATS: Readonly<Record<string, RegExp>> = {
  'date': /^\d{4}-\d\d-\d\d$/,
  'date-time': new RegExp(`^\\d{4}-\\d\\d-\\d\\d[Tt ]${CLOCK}:\\d\\d(\\.\\d+)?`
    + `([Zz]|[+-]${CLOCK})$`),
  'byte': /^[A-Za-z0-9+/]*={0,2}$/,
  'ipv4': /^((25[0-5]|2[0-4]\d|1?\d?\d)(\.(?!$)|$)){4}$/,
  'uuid': /^[\da-f]{8}-?([\da-f]{4}-?){3}[\da-f]{12}$/i,
};

function checkText(
  value: string,
  { maxLength, minLength, pattern, format = '' }: JSONSchemaProps,
  at: Place,
): void {
  const { length } = [...value];
  if (maxLength !== undefined && length > maxLength) at.tooLong(maxLength);
  else if (minLength !== undefined && length < minLength) {
    wrong(at, value, `should be at least ${minLength} chars long`);
  } else if (pattern && !patternOf(pattern).test(value)) {
    wrong(at, value, `should match '${pattern}'`);
  }
  const form = Object.hasOwn(FORMATS, format) ? FORMATS[format] : undefined;
  if (form?.test(value) === false) wrongType(at, value, format);
}

function checkNumber(
  value: number,
  schema: JSONSchemaProps,
  at: Place,
): void {
  const { multipleOf, maximum, minimum } = schema;
  if (multipleOf && !Number.isInteger(value / multipleOf)) {
    wrong(at, value, `should be a multiple of ${multipleOf}`);
  }
  if (maximum !== undefined) {
    const orEqual = schema.exclusiveMaximum ? '' : ' or equal to';
    const isWell = orEqual === '' ? value < maximum : value <= maximum;
    const text = orEqual === '' ? 'less than' : `less than${orEqual}`;
    if (!isWell) wrong(at, value, `should be ${text} ${maximum}`);
  }
  if (minimum !== undefined) {
    const isOpen = schema.exclusiveMinimum === true;
    const isWell = isOpen ? value > minimum : value >= minimum;
    const text = isOpen ? 'greater than' : 'greater than or equal to';
    if (!isWell) wrong(at, value, `should be ${text} ${minimum}`);
  }
}

function checkItems(
  value: readonly unknown[],
  schema: JSONSchemaProps,
  at: Place,
): void {
  const { items, minItems, maxItems } = schema;
  const { length } = value;
  if (items !== undefined) {
    at.each(value, (item, place) => checkValue(item, items, place));
  }
  if (minItems !== undefined && length < minItems) {
    wrong(at, length, `should have at least ${minItems} items`);
  }
  if (maxItems !== undefined && length > maxItems) at.tooMany(length, maxItems);
  checkUnique(value, schema, at);
}

/** Reports duplicate items in a `set` list and duplicate keys in a `map`
 *  list. */
function checkUnique(
  value: readonly unknown[],
  schema: JSONSchemaProps,
  at: Place,
): void {
  const type = schema['x-kubernetes-list-type'];
  if (type !== 'set' && type !== 'map') return;
  const keys = schema['x-kubernetes-list-map-keys'] ?? [];
  const seen = new Set<string>();
  at.each(value, (item, place) => {
    const id = type === 'set' || !isRecord(item) ? item
      : Object.fromEntries(keys.flatMap((key) => (item[key] === undefined
        ? [] : [[key, item[key]]])));
    const text = JSON.stringify(id);
    if (seen.has(text)) place.duplicate(id);
    seen.add(text);
  });
}

function checkFields(
  value: Readonly<Record<string, unknown>>,
  schema: JSONSchemaProps,
  at: Place,
): void {
  const { properties = {}, required, additionalProperties } = schema;
  const { minProperties, maxProperties } = schema;
  const names = Object.keys(value);
  const { length } = names;
  if (minProperties !== undefined && length < minProperties) {
    wrong(at, length, `should have at least ${minProperties} properties`);
    return;
  }
  if (maxProperties !== undefined && length > maxProperties) {
    at.tooMany(length, maxProperties);
    return;
  }
  for (const name of names) {
    const own = Object.hasOwn(properties, name)
      ? properties[name] : additionalProperties;
    if (typeof own === 'object') checkValue(value[name], own, at.at(name));
  }
  for (const name of required ?? []) {
    if (!Object.hasOwn(value, name)) at.at(name).required();
  }
}

function causesOf(value: unknown, schema: JSONSchemaProps, at: Place): Cause[] {
  const place = new Place(at.path, []);
  checkValue(value, schema, place);
  return place.causes;
}

function checkAlternatives(
  value: unknown,
  { anyOf, oneOf, allOf, not }: JSONSchemaProps,
  at: Place,
): void {
  const judge = (schemas: readonly JSONSchemaProps[] = []): Cause[][] =>
    schemas.map((schema) => causesOf(value, schema, at));
  const tell = (text: string, causes: readonly Cause[] = []): void => {
    const message =
      `Invalid value: "": ${JSON.stringify(at.path)} must ${text}`;
    at.causes.push(
      { reason: 'FieldValueInvalid', message, field: NOWHERE }, ...causes,
    );
  };
  const any = judge(anyOf);
  if (any.length > 0 && any.every((causes) => causes.length > 0)) {
    tell('validate at least one schema (anyOf)', fewest(any));
  }
  const one = judge(oneOf);
  const count = one.filter((causes) => causes.length === 0).length;
  if (one.length > 0 && count !== 1) {
    const found = count === 0
      ? 'Found none valid' : `Found ${count} valid alternatives`;
    tell(`validate one and only one schema (oneOf). ${found}`,
      count === 0 ? fewest(one) : []);
  }
  const all = judge(allOf);
  at.causes.push(...all.flat());
  if (all.some((causes) => causes.length > 0)) {
    const isNone = all.every((causes) => causes.length > 0);
    tell(`validate all the schemas (allOf)${isNone ? '. None validated' : ''}`);
  }
  if (not !== undefined && causesOf(value, not, at).length === 0) {
    tell('not validate the schema (not)');
  }
}

function fewest(alternatives: readonly Cause[][]): readonly Cause[] {
  return [...alternatives].sort((a, b) => a.length - b.length)[0]!;
}
