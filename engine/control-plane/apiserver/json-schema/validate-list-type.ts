// Validates the list and map merge extensions of a CRD schema, such as
// x-kubernetes-list-type.
// Upstream: ValidateCustomResourceDefinitionOpenAPISchema and
// validateMapListKeysMapSet. The rules and messages match upstream's.

import type { JSONSchemaProps }
  from '../../../machinery/api/apiextensionsv1.ts';
import type { Place } from '../validation/place.ts';

const LIST_TYPE = 'x-kubernetes-list-type';
const MAP_TYPE = 'x-kubernetes-map-type';
const MAP_KEYS = 'x-kubernetes-list-map-keys';

export function checkList(schema: JSONSchemaProps, at: Place): void {
  const { [LIST_TYPE]: listType, [MAP_TYPE]: mapType } = schema;
  checkKind(schema, at, MAP_TYPE, 'object', ['atomic', 'granular']);
  checkKind(schema, at, LIST_TYPE, 'array', ['atomic', 'set', 'map']);
  const { [MAP_KEYS]: keys = [], items } = schema;
  if (keys.length > 0 && listType !== 'map') {
    const text = `must be map if ${MAP_KEYS} is non-empty`;
    if (listType === undefined) at.at(LIST_TYPE).required(text);
    else at.at(LIST_TYPE).invalid(listType, text);
  }
  if (listType === 'set' && items?.type === 'object'
    && items[MAP_TYPE] !== 'atomic') {
    at.at('items').at(MAP_TYPE).invalid(items[MAP_TYPE] ?? null,
      `must be atomic as item of a list with ${LIST_TYPE}=set`);
  }
  if (listType === 'map') checkKeys(keys, items, at);
  if (mapType === undefined && (listType === 'set' || listType === 'map')
    && items?.nullable === true) {
    at.at('items').at('nullable')
      .forbidden(`cannot be nullable when ${LIST_TYPE} is ${listType}`);
  }
}

function checkKind(
  schema: JSONSchemaProps,
  at: Place,
  name: typeof LIST_TYPE | typeof MAP_TYPE,
  type: string,
  values: readonly string[],
): void {
  const { [name]: value } = schema;
  if (value === undefined) return;
  if (schema.type !== type) {
    const text = `must be ${type} if ${name} is specified`;
    if (schema.type) at.at('type').invalid(schema.type, text);
    else at.at('type').required(text);
  }
  at.at(name).oneOf(value, values);
}

/** Checks that each list map key is a scalar field that is required or has a
 *  default. */
function checkKeys(
  keys: readonly string[],
  items: JSONSchemaProps | undefined,
  at: Place,
): void {
  const place = at.at(MAP_KEYS);
  if (keys.length === 0) {
    place.required(`must not be empty if ${LIST_TYPE} is map`);
  }
  const inner = at.at('items');
  if (items === undefined) {
    inner.required(`must have a schema if ${LIST_TYPE} is map`);
    return;
  }
  const { type = '', properties = {}, required = [] } = items;
  if (type !== 'object') {
    inner.at('type').invalid(type,
      `must be object if parent array's ${LIST_TYPE} is map`);
    return;
  }
  for (const key of keys) {
    const field = Object.hasOwn(properties, key) ? properties[key] : undefined;
    const own = inner.at('properties').item(key);
    if (field === undefined) {
      place.invalid(keys, 'entries must all be names of item properties');
    } else if (field.type === 'array' || field.type === 'object') {
      own.at('type').invalid(type,
        `must be a scalar type if parent array's ${LIST_TYPE} is map`);
    } else if (!required.includes(key) && field.default === undefined) {
      own.at('default').required(`this property is in ${MAP_KEYS}, so it must `
        + 'have a default or be a required property');
    }
  }
}
