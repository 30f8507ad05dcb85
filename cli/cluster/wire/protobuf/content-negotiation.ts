// Content negotiation for protobuf request and response bodies.
// Upstream: apiserver/pkg/endpoints/handlers/negotiation.

import type { ApiRequest } from '../../../../engine/entry/api-client.ts';
import type { Decoded, Encoder } from '../../server-hooks.ts';
import { JSON_TYPE, Refusal } from '../../http-errors.ts';
import { decodeObject, encodeEvent, encodeObject } from './codec.ts';
import { hasMessages } from './messages.ts';

const PROTOBUF = 'application/vnd.kubernetes.protobuf';

export function decodeBody(bytes: Buffer): Decoded {
  try {
    const body = bytes.length === 0 ? '' : decodeObject(bytes);
    return { type: JSON_TYPE, body };
  } catch (error) {
    throw new Refusal(400, 'BadRequest', (error as Error).message);
  }
}

/** Returns a protobuf encoder that matches the Accept header. Tables and custom
 *  resources have no protobuf form (except in metadata-only requests). For
 *  those, returns undefined, and the engine rejects the request. */
export function encoderFor(
  accept: string,
  about: ApiRequest | undefined,
): Encoder | undefined {
  const isBuiltIn = about === undefined || hasMessages(about);
  const range = accept.split(',').map((each) => each.trim()).find((each) =>
    each.startsWith(PROTOBUF) && (each.includes('as=')
      ? each.includes('as=PartialObjectMetadata') : isBuiltIn));
  if (range === undefined) return undefined;
  return {
    accept: range.replace(PROTOBUF, JSON_TYPE),
    answer(body) {
      const bytes = encodeObject(body);
      return bytes && { type: PROTOBUF, bytes };
    },
    watchType: `${PROTOBUF};stream=watch`,
    event: (event) => encodeEvent(event as Parameters<typeof encodeEvent>[0]),
  };
}
