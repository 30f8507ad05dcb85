// Builds the OpenAPI schemas of the API types, using upstream's names. Fields
// and descriptions come from the .proto files. Patch strategies come from the
// engine's descriptions of the Go structs. Required fields and CRD schemas come
// from the engine's own OpenAPI document.

import { rootOf, structOf, valuesOf }
  from '../../../../engine/entry/wire-protocols.ts';
import type { Struct } from '../../../../engine/entry/wire-protocols.ts';
import { layoutOf } from '../protobuf/field-layout.ts';
import type { FieldLayout } from '../protobuf/field-layout.ts';
import { messageIn, messageOf, META } from '../protobuf/messages.ts';
import type { KindName, Message } from '../protobuf/messages.ts';
import { described, markersOf } from './proto-comments.ts';
import { COMPONENTS, KIND } from './schema.ts';
import type { Schema, Schemas } from './schema.ts';

const TEXT = { type: 'string' };
const TIME = { ...TEXT, format: 'date-time' };

const SCALARS: Readonly<Record<string, Schema>> = {
  bool: { type: 'boolean' },
  bytes: { ...TEXT, format: 'byte' },
  double: { type: 'number', format: 'double' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  string: TEXT,
};

/** Schemas for the protobuf messages with a special JSON form, and for
 *  Patch. */
const FORMS = new Map<string, Schema>(Object.entries({
  Time: TIME,
  MicroTime: TIME,
  Duration: TEXT,
  Quantity: { oneOf: [TEXT, { type: 'number' }] },
  IntOrString: { format: 'int-or-string', oneOf: [{ type: 'integer' }, TEXT] },
  RawExtension: { type: 'object' },
  FieldsV1: { type: 'object' },
  Patch: { type: 'object' },
  JSON: {},
  JSONSchemaPropsOrArray: {},
  JSONSchemaPropsOrBool: {},
  JSONSchemaPropsOrStringArray: {},
}));

export class Components {
  readonly schemas: Record<string, Schema> = {};
  /** The schemas in the engine's own OpenAPI document, by short name. */
  readonly #given: Schemas;

  constructor(given: Schemas) {
    this.#given = given;
  }

  /** Whether the kind is defined by a CustomResourceDefinition. */
  isCustom(type: KindName): boolean {
    return messageOf(type) === undefined;
  }

  /** Adds the schemas of a kind and its nested types, and returns a $ref to
   *  it. */
  ofKind(type: KindName): Schema {
    const message = messageOf(type);
    if (message === undefined) {
      const { properties, ...rest } = this.#given[type.kind] ?? {};
      const { metadata = {} } = this.#propertiesOf(
        messageIn(META, 'PartialObjectMetadata')!);
      return this.#addKind(customName(type), type,
        { ...rest, properties: { ...properties, metadata } });
    }
    this.#add(message, rootOf(type) ?? structOf(type.kind));
    const name = nameOf(message);
    return this.#addKind(name, type, this.schemas[name]!);
  }

  ofList(type: KindName): Schema {
    const items = { type: 'array', items: this.ofKind(type) };
    const list = { ...type, kind: `${type.kind}List` };
    const message = messageOf(list);
    return this.#addKind(message ? nameOf(message) : customName(list), list, {
      ...described(message), type: 'object', required: ['items'],
      properties: { items, metadata: { allOf: [this.ofMeta('ListMeta')] } },
    });
  }

  ofMeta(name: string): Schema {
    return this.#add(messageIn(META, name)!, structOf(name));
  }

  #addKind(name: string, type: KindName, schema: Schema): Schema {
    const typeMeta = this.#propertiesOf(messageIn(META, 'TypeMeta')!);
    this.schemas[name] = {
      ...schema, properties: { ...schema.properties, ...typeMeta },
      [KIND]: [type],
    };
    return { $ref: COMPONENTS + name };
  }

  #add(message: Message, struct: Struct | undefined): Schema {
    const name = nameOf(message);
    if (!Object.hasOwn(this.schemas, name)) {
      // Reserve the name first, because a schema may refer to itself.
      this.schemas[name] = {};
      const { required } = (struct && this.#given[struct.name]) ?? {};
      this.schemas[name] = {
        ...described(message),
        ...FORMS.get(message.name) ?? {
          type: 'object', ...required && { required },
          properties: this.#propertiesOf(message, struct),
        },
      };
    }
    return { $ref: COMPONENTS + name };
  }

  #propertiesOf(message: Message, struct?: Struct): Schemas {
    return Object.fromEntries(layoutOf(message, struct).flatMap((slot) => (
      slot.name === undefined
        ? Object.entries(this.#propertiesOf(slot.message!, struct))
        : [[slot.name, this.#property(slot, struct)] as const])));
  }

  #property(slot: FieldLayout, outer: Struct | undefined): Schema {
    const { field, message, struct, own, name = '' } = slot;
    const one = message === undefined ? SCALARS[field.type]!
      : message.name === 'ExtraValue' ? { type: 'array', items: TEXT }
        : { allOf: [this.#add(message, struct)] };
    const values = outer && one === TEXT ? valuesOf(outer.name, name, {}) : [];
    const strategy = [
      own?.isMerged && 'merge', own?.retainsKeys && 'retainKeys',
    ].filter(Boolean).join(',');
    return {
      ...described(field),
      ...field.map ? { type: 'object', additionalProperties: one }
        : field.repeated ? { type: 'array', items: one } : one,
      ...values.length > 0 && !field.repeated
        && { enum: values.map((value) => value.replace('""', '')) },
      ...markersOf(field),
      ...own?.mergeKey && { 'x-kubernetes-patch-merge-key': own.mergeKey },
      ...strategy && { 'x-kubernetes-patch-strategy': strategy },
    };
  }
}

/** Returns a message's OpenAPI name, such as
 *  'io.k8s.api.apps.v1.Deployment'. */
function nameOf({ fullName }: Message): string {
  return fullName.replace('.k8s.io.', 'io.k8s.').replaceAll('_', '-');
}

function customName({ group, version, kind }: KindName): string {
  return [...group.split('.').reverse(), version, kind].join('.');
}
