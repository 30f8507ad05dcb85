// Applies a kustomization's JSON patches and reports which operation failed.
// Upstream: kustomize's PatchTransformer over evanphx/json-patch. The messages
// for missing paths and failed tests match upstream's.

import { isApiError } from '../../machinery/api/errors.ts';
import { UsageError } from '../errors.ts';
import { isMap, without } from '../patches/json.ts';
import type { Json } from '../patches/json.ts';
import type { Schema } from '../patch-schema.ts';

/** Applies the operations in order. Kustomize tracks an object's original
 *  identity in annotations, so `/metadata/annotations` always exists while a
 *  patch runs. */
export function changedByAll(
  object: Json,
  operations: readonly unknown[],
  schema: Schema,
): Json {
  const { annotations = {}, ...rest } = object['metadata'] as Json;
  let result: Json = { ...object, metadata: { ...rest, annotations } };
  for (const operation of operations) {
    try {
      result = schema.changedBy(result, [operation]);
    } catch (error) {
      if (!isApiError(error) || !isMap(operation)) throw error;
      throw new UsageError(whyNot(result, operation));
    }
  }
  const { metadata } = result;
  if (!isMap(metadata) || !isEmpty(metadata['annotations'])) return result;
  return { ...result, metadata: without(metadata, 'annotations') };
}

function isEmpty(value: unknown): boolean {
  return isMap(value) && Object.keys(value).length === 0;
}

function whyNot(object: Json, { op, path }: Json): string {
  const way = String(path).split('/').slice(1)
    .map((token) => token.replaceAll('~1', '/').replaceAll('~0', '~'));
  const key = way.pop();
  const parent = way.reduce<unknown>((at, token) =>
    (at as Json | undefined)?.[token], object);
  if (op === 'test') return `testing value ${path} failed: test failed`;
  if (op === 'remove' && typeof parent === 'object' && parent !== null) {
    return `error in remove for path: '${path}': Unable to remove nonexistent `
      + `key: ${key}: missing value`;
  }
  const where = op === 'replace' ? path : `"${path}"`;
  return `${op} operation does not apply: doc is missing path: ${where}: `
    + 'missing value';
}
