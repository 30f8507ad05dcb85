// Says how a message's fields stand in JSON. A .proto file has their numbers
// and types. What Go's struct tags say besides comes from the engine's structs:
// a field's name in JSON, whether its zero is written, and what is inlined.

import type protobuf from 'protobufjs';
import { structOf } from '../../../../engine/entry/wire.ts';
import type { Field, Struct, Type } from '../../../../engine/entry/wire.ts';
import { messageAt } from './messages.ts';
import type { Message } from './messages.ts';

export interface Slot {
  readonly field: protobuf.Field;
  /** Name in JSON; undefined if the message's own fields stand in its place. */
  readonly name: string | undefined;
  /** Go writes every field that is no pointer, but JSON leaves most zeros
   *  out. */
  readonly keepsZero: boolean;
  readonly message: Message | undefined;
  /** Field of the engine's struct, if that has it. */
  readonly own?: Field | undefined;
  /** Struct of the field's values, if the engine has one. */
  readonly struct: Struct | undefined;
}

const layouts = new Map<Message, Map<Struct | undefined, readonly Slot[]>>();

export function layoutOf(
  message: Message,
  struct: Struct | undefined,
): readonly Slot[] {
  const known = layouts.get(message) ?? new Map<Struct | undefined, Slot[]>();
  layouts.set(message, known);
  const layout = known.get(struct)
    ?? message.fieldsArray.map((field) => slotOf(field, struct));
  known.set(struct, layout);
  return layout;
}

/** Names in JSON of fields that no struct of the engine has, where they are not
 *  those in the message. */
const RENAMED = new Map([['uID', 'uid']]);

function isInlined({ fieldsArray }: Message, { fields }: Struct): boolean {
  return fieldsArray.some(({ name }) => fields.has(name));
}

function slotOf(field: protobuf.Field, outer: Struct | undefined): Slot {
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

/** Finds `x-kubernetes-list-type` by `xKubernetesListType`, too. */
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
