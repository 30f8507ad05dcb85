// Validates the schema of a CustomResourceDefinition. It must be structural,
// its defaults must be valid, and it must use no unsupported keywords.
// Upstream:
// apiextensions-apiserver/pkg/apiserver/schema/{validation,complete}.go,
// schema/defaulting/validation.go and apis/apiextensions/validation. The rules
// and messages match upstream's. CEL rules are stored but never checked.

import { isEqual } from '../../../machinery/api/equal.ts';
import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import { Place } from '../validation/place.ts';
import { checkList } from './validate-list-type.ts';
import { checkValue } from './validate-value.ts';
import { patternOf } from './regex-matcher.ts';
import { pruneObject } from './prune.ts';

const PRESERVES = 'x-kubernetes-preserve-unknown-fields';
const EMBEDS = 'x-kubernetes-embedded-resource';
const INT_OR_STRING = 'x-kubernetes-int-or-string';
const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];

type Level = 'root' | 'item' | 'field';

const NO_TYPE: Readonly<Record<Level, string>> = {
  root: 'at the root',
  item: 'for specified array items',
  field: 'for specified object fields',
};

/** Validates a CRD schema. `at` is the field path of openAPIV3Schema. */
export function checkSchema(schema: JSONSchemaProps, at: Place): void {
  const structural = new Place(at.path, []);
  checkStructure(schema, structural, 'root');
  at.causes.push(...structural.causes.sort((a, b) =>
    (`${a.field}: ${a.message}` < `${b.field}: ${b.message}` ? -1 : 1)));
  if (structural.causes.length === 0) checkDefaults(schema, at);
  checkParts(schema, at);
}

/** Returns the schemas of a value's items and properties, with their field
 *  paths. */
function innerOf(
  { items, properties = {}, additionalProperties: more }: JSONSchemaProps,
  at: Place,
): readonly (readonly [JSONSchemaProps, Place, Level])[] {
  return [
    ...(items === undefined ? [] : [[items, at.at('items'), 'item'] as const]),
    ...Object.entries(properties).map(([name, schema]) =>
      [schema, at.at('properties').item(name), 'field'] as const),
    ...(typeof more === 'object'
      ? [[more, at.at('additionalProperties'), 'field'] as const] : []),
  ];
}

/** Returns the subschemas under anyOf, allOf, oneOf and not, with their field
 *  paths. */
function judgesOf(
  schema: JSONSchemaProps,
  at: Place,
): readonly (readonly [JSONSchemaProps, Place])[] {
  const { not } = schema;
  return [
    ...(['anyOf', 'allOf', 'oneOf'] as const).flatMap((name) =>
      (schema[name] ?? []).map((each, index) =>
        [each, at.at(name).item(index)] as const)),
    ...(not === undefined ? [] : [[not, at.at('not')] as const]),
  ];
}

function checkStructure(
  schema: JSONSchemaProps,
  at: Place,
  level: Level,
): void {
  const { type = '', items, pattern, properties = {} } = schema;
  const isEither = schema[INT_OR_STRING] === true;
  if (type === 'array' && items === undefined) {
    at.at('items').required('must be specified');
  }
  for (const inner of innerOf(schema, at)) checkStructure(...inner);
  if (level === 'root' && schema.additionalProperties !== undefined) {
    at.at('additionalProperties').forbidden('must not be used at the root');
  }
  for (const name of [PRESERVES, EMBEDS] as const) {
    if (!isEither || schema[name] !== true) continue;
    at.at(name).invalid(true, `must be false if ${INT_OR_STRING} is true`);
  }
  const place = at.at('type');
  if (schema[EMBEDS] && type !== 'object') {
    const text = `must be object if ${EMBEDS} is true`;
    if (type === '') place.required(text);
    else place.invalid(type, text);
  } else if (type === '' && !isEither && !schema[PRESERVES]) {
    place.required(`must not be empty ${NO_TYPE[level]}`);
  }
  if (level === 'root') {
    if (type !== '' && type !== 'object') {
      place.invalid(type, 'must be object at the root');
    }
    checkMetadata(properties, at.at('properties'));
  }
  checkPattern(pattern, at);
  for (const judge of judgesOf(schema, at)) {
    checkJudge(...judge, isEither);
    checkComplete(...judge, schema, at);
  }
}

function checkPattern(pattern: string | undefined, at: Place): void {
  if (!pattern) return;
  try {
    patternOf(pattern);
  } catch (error) {
    at.at('pattern').invalid(pattern, 'must be a valid regular expression, '
      + `but isn't: ${(error as Error).message}`);
  }
}

/** Checks what the root schema may declare for kind, apiVersion and
 *  metadata. */
function checkMetadata(
  { kind, apiVersion, metadata }: Readonly<Record<string, JSONSchemaProps>>,
  at: Place,
): void {
  for (const [name, schema] of Object.entries({ kind, apiVersion })) {
    if (schema === undefined || schema.type === 'string') continue;
    at.item(name).at('type').invalid(schema.type ?? '', 'must be string');
  }
  if (metadata === undefined) return;
  const place = at.item('metadata');
  const { type, properties = {} } = metadata;
  if (type !== 'object') place.at('type').invalid(type ?? '', 'must be object');
  const names = ['name', 'generateName'];
  const said = ['type', 'description', 'properties'];
  const isPlain = Object.keys(metadata).every((name) => said.includes(name))
    && Object.keys(properties).every((name) => names.includes(name));
  if (isPlain) return;
  place.forbidden('must not specify anything other than name and generateName, '
    + 'but metadata is implicitly specified');
}

/** Keywords that a structural schema forbids inside anyOf, allOf, oneOf and
 *  not. Each maps to the word that its error message uses. */
const LEFT_OUT = {
  type: 'empty', additionalProperties: 'undefined', default: 'undefined',
  title: 'empty', description: 'empty', nullable: 'false', [PRESERVES]: 'false',
  [EMBEDS]: 'false', [INT_OR_STRING]: 'false',
  'x-kubernetes-list-map-keys': 'empty', 'x-kubernetes-list-type': 'undefined',
  'x-kubernetes-map-type': 'undefined', 'x-kubernetes-validations': 'empty',
} as const;

/** Checks a subschema of anyOf, allOf, oneOf or not. `isEither` is true under
 *  x-kubernetes-int-or-string, where the types integer and string are
 *  allowed. */
function checkJudge(
  schema: JSONSchemaProps,
  at: Place,
  isEither = false,
): void {
  for (const [name, how] of Object.entries(LEFT_OUT)) {
    if (schema[name as keyof JSONSchemaProps] === undefined) continue;
    const isType = name === 'type' && isEither
      && ['integer', 'string'].includes(schema.type!);
    if (!isType) at.at(name).forbidden(`must be ${how} to be structural`);
  }
  checkPattern(schema.pattern, at);
  for (const [inner, place] of innerOf(schema, at)) checkJudge(inner, place);
  for (const [inner, place] of judgesOf(schema, at)) {
    checkJudge(inner, place, isEither);
  }
  if (schema.properties?.metadata === undefined) return;
  at.at('properties').item('metadata')
    .forbidden('must not be specified in a nested context');
}

/** Checks that every field named inside anyOf, allOf, oneOf or not is also
 *  declared by the enclosing schema. */
function checkComplete(
  judge: JSONSchemaProps,
  from: Place,
  schema: JSONSchemaProps | undefined,
  at: Place,
): void {
  if (schema === undefined) {
    at.required(`because it is defined in ${from.path}`);
    return;
  }
  for (const [inner, place] of judgesOf(judge, from)) {
    checkComplete(inner, place, schema, at);
  }
  if (judge.items !== undefined) {
    checkComplete(judge.items, from.at('items'), schema.items, at.at('items'));
  }
  for (const [name, inner] of Object.entries(judge.properties ?? {})) {
    checkComplete(inner, from.at('properties').item(name),
      schema.properties?.[name], at.at('properties').item(name));
  }
}

function checkDefaults(schema: JSONSchemaProps, at: Place): void {
  const { default: value } = schema;
  if (value !== undefined) {
    const place = at.at('default');
    const whole = { type: 'object', properties: { value: schema } };
    const pruned = pruneObject({ value }, whole, []);
    if (!isEqual(pruned, { value })) {
      place.invalid(value, 'must not have unknown fields');
    }
    checkValue(value, schema, place);
  }
  for (const [inner, place] of innerOf(schema, at)) checkDefaults(inner, place);
}

const UNSUPPORTED = ['id', 'additionalItems', 'patternProperties',
  'definitions', 'dependencies', '$ref'];

/** Recursively checks the restrictions that apply to every subschema, such as
 *  unsupported keywords. */
function checkParts(schema: JSONSchemaProps, at: Place): void {
  const { type, properties = {}, additionalProperties } = schema;
  if (type) at.at('type').oneOf(type, TYPES);
  for (const name of UNSUPPORTED) {
    if (schema[name as keyof JSONSchemaProps] === undefined) continue;
    at.at(name).forbidden(`${name} is not supported`);
  }
  if (schema.uniqueItems) {
    at.at('uniqueItems').forbidden('uniqueItems cannot be set to true since '
      + 'the runtime complexity becomes quadratic');
  }
  const isBoth = Object.keys(properties).length > 0
    && additionalProperties !== undefined && additionalProperties !== true;
  if (isBoth) {
    at.at('additionalProperties')
      .forbidden('additionalProperties and properties are mutual exclusive');
  }
  if (schema[PRESERVES] === false) {
    at.at(PRESERVES).invalid(false, 'must be true or undefined');
  }
  for (const [inner, place] of innerOf(schema, at)) checkParts(inner, place);
  for (const [inner, place] of judgesOf(schema, at)) checkParts(inner, place);
  checkList(schema, at);
}
