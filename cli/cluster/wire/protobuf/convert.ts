// Converts between a decoded protobuf message and the JSON that Go writes for
// it.

import type { Struct } from '../../../../engine/entry/wire-protocols.ts';
import { FORMS } from './json-forms.ts';
import type { Fields } from './json-forms.ts';
import { layoutOf } from './field-layout.ts';
import type { FieldLayout } from './field-layout.ts';
import type { Message } from './messages.ts';

export function toJson(
  message: Message,
  struct: Struct | undefined,
  decoded: Fields,
): unknown {
  const form = FORMS.get(message.name);
  const fields: Record<string, unknown> = {};
  for (const slot of layoutOf(message, form ? undefined : struct)) {
    const { field, name, keepsZero } = slot;
    if (!Object.hasOwn(decoded, field.name)) continue;
    const given = decoded[field.name];
    const isMany = field.repeated || field.map;
    if (isMany && Object.keys(given as object).length === 0) continue;
    const value = eachOf(slot, given, (one) => valueOf(slot, one));
    if (name === undefined) Object.assign(fields, value);
    else if (value !== undefined && (value || keepsZero)) fields[name] = value;
  }
  return form === undefined ? fields : form.toValue(fields);
}

function valueOf(
  { field, message, struct }: FieldLayout, one: unknown,
): unknown {
  if (message !== undefined) {
    return toJson(message, struct, (one ?? {}) as Fields);
  }
  if (field.bytes) return Buffer.from(one as Uint8Array).toString('base64');
  return field.long ? Number(one) : one;
}

/** Converts JSON to the input of protobufjs's `encode`, which accepts bytes as
 *  base64. */
export function fromJson(
  message: Message,
  struct: Struct | undefined,
  json: unknown,
): Fields {
  if (json === null) return {};
  const form = FORMS.get(message.name);
  const given = form?.toFields(json) ?? json as Fields;
  const fields: Record<string, unknown> = {};
  for (const slot of layoutOf(message, form ? undefined : struct)) {
    const { field, name, message: inner } = slot;
    const value = name === undefined ? given : given[name];
    if (value === undefined || value === null) continue;
    fields[field.name] = inner === undefined ? value
      : eachOf(slot, value, (one) => fromJson(inner, slot.struct, one));
  }
  return fields;
}

/** Maps over a field's single value, or over each value in its list or map. */
function eachOf(
  { field }: FieldLayout,
  value: unknown,
  change: (one: unknown) => unknown,
): unknown {
  if (field.repeated) return (value as unknown[]).map(change);
  if (!field.map) return change(value);
  return Object.fromEntries(Object.entries(value as Fields)
    .map(([key, one]) => [key, change(one) ?? null]));
}
