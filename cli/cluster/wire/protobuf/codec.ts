// Kubernetes' protobuf encoding: four magic bytes, then an envelope with the
// kind and its message. Each watch event is prefixed with its length.
// Upstream: apimachinery/pkg/runtime/serializer/protobuf.

import assert from 'node:assert/strict';
import { rootOf, structOf } from '../../../../engine/entry/wire-protocols.ts';
import type { Struct } from '../../../../engine/entry/wire-protocols.ts';
import { fromJson, toJson } from './convert.ts';
import type { Fields } from './json-forms.ts';
import { kindName, messageIn, messageOf, META, RUNTIME } from './messages.ts';
import type { Message } from './messages.ts';

const MAGIC = Buffer.from('k8s\0');

/** The meta/v1 kinds that are registered in every API group. */
const SHARED = new Set([
  'APIGroup', 'APIGroupList', 'APIResourceList', 'APIVersions',
  'DeleteOptions', 'Status',
]);

interface Codec {
  readonly message: Message;
  readonly struct: Struct | undefined;
}

const codecs = new Map<string, Codec>();

function codecOf(apiVersion: string, kind: string): Codec | undefined {
  const key = SHARED.has(kind) ? kind : `${apiVersion} ${kind}`;
  const known = codecs.get(key);
  if (known !== undefined) return known;
  const name = kindName(apiVersion, kind);
  const message = SHARED.has(kind) ? messageIn(META, kind) : messageOf(name);
  if (message === undefined) return undefined;
  const codec = { message, struct: rootOf(name) ?? structOf(kind) };
  codecs.set(key, codec);
  return codec;
}

interface Envelope {
  readonly typeMeta: { apiVersion: string; kind: string } | null;
  readonly raw: Uint8Array;
}

/** Decodes an object. Throws a descriptive Error if the bytes are invalid. */
export function decodeObject(bytes: Buffer): object {
  if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) {
    throw new Error('provided data does not appear to be a protobuf message, '
      + `expected prefix [${MAGIC.join(' ')}]`);
  }
  if (bytes.length === MAGIC.length) throw new Error('empty body');
  const { typeMeta, raw } = messageIn(RUNTIME, 'Unknown')!
    .decode(bytes.subarray(MAGIC.length)) as unknown as Envelope;
  const { apiVersion = '', kind = '' } = typeMeta ?? {};
  const codec = codecOf(apiVersion, kind);
  if (codec === undefined) {
    throw new Error(`no kind ${JSON.stringify(kind)} is registered for `
      + `version ${JSON.stringify(apiVersion)}`);
  }
  const { message, struct } = codec;
  const decoded = message.decode(Buffer.from(raw)) as unknown as Fields;
  return { kind, apiVersion, ...toJson(message, struct, decoded) as object };
}

/** Encodes an object or a list. Returns undefined if its kind has no protobuf
 *  message, as with a custom resource or a Table. */
export function encodeObject(object: object): Buffer | undefined {
  const { apiVersion = 'v1', kind = '', items } = object as {
    readonly apiVersion?: string;
    readonly kind?: string;
    readonly items?: readonly object[];
  };
  const codec = codecOf(apiVersion, kind);
  if (codec === undefined) return undefined;
  const { message, struct } = codec;
  const item = items && codecOf(apiVersion, kind.replace(/List$/, ''));
  const fields = item === undefined ? fromJson(message, struct, object) : {
    ...fromJson(message, undefined, { ...object, items: [] }),
    items: items!.map((each) => fromJson(item.message, item.struct, each)),
  };
  const raw = message.encode(fields).finish();
  return Buffer.concat([MAGIC, messageIn(RUNTIME, 'Unknown')!
    .encode({ typeMeta: { apiVersion, kind }, raw }).finish()]);
}

/** Encodes one watch event. The object's kind must have a protobuf message. */
export function encodeEvent(
  { type, object }: { readonly type: string; readonly object: object },
): Buffer {
  const raw = encodeObject(object);
  assert(raw !== undefined, 'only kinds with a message are watched so');
  const event = messageIn(META, 'WatchEvent')!
    .encode({ type, object: { raw } }).finish();
  const length = Buffer.alloc(4);
  length.writeUInt32BE(event.length);
  return Buffer.concat([length, event]);
}
