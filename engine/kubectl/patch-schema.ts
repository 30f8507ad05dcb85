// The schema information that kubectl needs: each field's patch strategy.
// Upstream: the patch tags that kubectl reads from the server's OpenAPI or has
// compiled in. This simulator uses the same tags, but the code that sets up the
// cluster passes them to kubectl.

import type { Resource } from '../machinery/api/resource.ts';
import type { Json } from './patches/json.ts';

export interface Schema {
  /** The type of a resource's objects; undefined for a custom resource. */
  rootOf(resource: Resource): Struct | undefined;
  structOf(name: string): Struct | undefined;
  /** Applies a strategic merge patch. If the object's type (`struct`) is
   *  unknown, applies a JSON merge patch instead. */
  patched(target: Json, patch: Json, struct: Struct | undefined): Json;
  /** Applies a JSON patch, which is a list of operations. */
  changedBy(target: Json, operations: readonly unknown[]): Json;
}

export interface Struct {
  readonly fields: ReadonlyMap<string, Field>;
}

export interface Field {
  readonly type: Type;
  /** A patch merges this list instead of replacing it. */
  readonly isMerged: boolean;
  /** The field that identifies items in a merged list, or '' for scalar
   *  lists. */
  readonly mergeKey: string;
  /** Whether the field uses the `retainKeys` patch strategy. */
  readonly retainsKeys: boolean;
}

export type Type =
  | { readonly kind: 'scalar' }
  | { readonly kind: 'struct'; readonly name: string }
  | { readonly kind: 'list' | 'map'; readonly of: Type };

/** Returns the object type of a field. For a list or map field, returns the
 *  type of its elements. */
export function innerOf(
  schema: Schema,
  type: Type | undefined,
): Struct | undefined {
  if (type === undefined || type.kind === 'scalar') return undefined;
  return type.kind === 'struct'
    ? schema.structOf(type.name) : innerOf(schema, type.of);
}
