// Maps a protobuf message's fields to JSON. The .proto file gives the field
// numbers and types. The engine's descriptions of the Go structs supply what
// Go's struct tags would: the JSON name, whether a zero value is written, and
// which fields are inlined.

import type protobuf from 'protobufjs';
import { structOf } from '../../../../engine/entry/wire-protocols.ts';
import type { Field, Struct, Type }
  from '../../../../engine/entry/wire-protocols.ts';
import { messageAt } from './messages.ts';
import type { Message } from './messages.ts';

export interface FieldLayout {
  readonly field: protobuf.Field;
  /** The JSON name, or undefined if the field is inlined into its parent. */
  readonly name: string | undefined;
  /** Whether a zero value appears in JSON. Go's protobuf encoding includes
   *  every non-pointer field, but its JSON omits most zeros. */
  readonly keepsZero: boolean;
  readonly message: Message | undefined;
  /** The engine's description of the matching Go struct field, if it has
   *  one. */
  readonly own?: Field | undefined;
  /** The engine's description of the Go struct that this field holds, if
   *  any. */
  readonly struct: Struct | undefined;
}

const layouts =
  new Map<Message, Map<Struct | undefined, readonly FieldLayout[]>>();

export function layoutOf(
  message: Message,
  struct: Struct | undefined,
): readonly FieldLayout[] {
  const known = layouts.get(message)
    ?? new Map<Struct | undefined, FieldLayout[]>();
  layouts.set(message, known);
  const layout = known.get(struct)
    ?? message.fieldsArray.map((field) => slotOf(field, struct));
  known.set(struct, layout);
  return layout;
}

/** Maps protobuf field names to JSON names where the two differ and the
 *  engine's Go struct descriptions do not cover the field. */
const RENAMED = new Map([['uID', 'uid']]);

function isInlined({ fieldsArray }: Message, { fields }: Struct): boolean {
  return fieldsArray.some(({ name }) => fields.has(name));
}

function slotOf(field: protobuf.Field, outer: Struct | undefined): FieldLayout {
  const message = messageAt(field);
  const own = outer && fieldLike(outer, field.name);
  if (outer && own === undefined && message && isInlined(message, outer)) {
    return { field, name: undefined, keepsZero: true, message, struct: outer };
  }
  return {
    field, message, own,
    name: own?.name ?? RENAMED.get(field.name) ?? field.name,
    keepsZero: own === undefined || own.isPointer || own.isAlwaysWritten,
    struct: (own && structAt(own.type)) ?? (message && structOf(message.name)),
  };
}

/** Finds a struct field, ignoring case and punctuation, so that
 *  `xKubernetesListType` matches `x-kubernetes-list-type`. */
function fieldLike({ fields, list }: Struct, name: string): Field | undefined {
  const letters = (text: string): string =>
    text.replace(/\W/g, '').toLowerCase();
  return fields.get(name)
    ?? list.find((each) => letters(each.name) === letters(name));
}

function structAt(type: Type): Struct | undefined {
  if (type.kind === 'scalar') return undefined;
  return type.kind === 'struct' ? structOf(type.name) : structAt(type.of);
}
