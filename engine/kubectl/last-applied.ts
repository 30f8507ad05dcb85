// Reads and writes the last-applied-configuration annotation.
// Upstream: kubectl/pkg/util/apply.go. The annotation and format match
// kubectl's.

import type { ApiObject } from '../machinery/api/meta.ts';
import { LAST_APPLIED } from '../machinery/api/well-known.ts';
import { UsageError } from './errors.ts';
import { isMap, without } from './patches/json.ts';
import type { Json } from './patches/json.ts';
import { sorted } from './sorted.ts';

/** Returns the last applied configuration, or {} if the annotation is missing.
 *  Throws a UsageError if the annotation is not a JSON object. */
export function lastAppliedTo({ metadata }: ApiObject): Json {
  const text = metadata.annotations?.[LAST_APPLIED] ?? '';
  const value = text === '' ? {} : parsed(text) ?? {};
  if (isMap(value)) return value;
  throw new UsageError('invalid JSON document');
}

/** Parses the annotation. Any client can write it, so it may be invalid JSON.
 *  In that case, the text is returned unchanged. */
function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

/** The object as the annotation stores it: without the annotation itself. */
export function plainOf(object: ApiObject): ApiObject {
  const { metadata } = object;
  const annotations = without(metadata.annotations ?? {}, LAST_APPLIED);
  return { ...object, metadata: { ...metadata, annotations } };
}

export function noteOf(object: ApiObject): string {
  return `${JSON.stringify(sorted(plainOf(object)))}\n`;
}

/** Returns the object with its last-applied annotation set to its own JSON. */
export function withLastApplied(object: ApiObject): ApiObject {
  const { metadata } = plainOf(object);
  const annotations = {
    ...metadata.annotations, [LAST_APPLIED]: noteOf(object),
  };
  return { ...object, metadata: { ...metadata, annotations } };
}
