// Shared steps that prepare an object for storage: restoring fields that the
// client may not change, and incrementing the generation.
// Upstream: the per-kind strategies in pkg/registry. The rules match
// upstream's.

import { copyOf } from '../../../kernel/copy.ts';
import { isEqual } from '../../../machinery/api/equal.ts';
import type { ApiObject, ObjectMeta } from '../../../machinery/api/meta.ts';

type WithSpec = ApiObject & { readonly spec?: unknown };
type WithStatus = ApiObject & { readonly status?: unknown };

/** Returns the new object with the old object's status. */
export function keepStatus<T extends WithStatus>(object: T, old: T): T {
  const { status } = old;
  if (object.status === status) return object;
  const kept = copyOf(object);
  kept.status = status;
  return kept as T;
}

/** Returns the new object with the old object's spec. */
export function keepSpec<T extends WithSpec>(object: T, old: T): T {
  const { spec } = old;
  if (object.spec === spec) return object;
  const kept = copyOf(object);
  kept.spec = spec;
  return kept as T;
}

/** Returns the new object with one metadata field restored from the old
 *  object. */
export function keepMeta<T extends ApiObject>(
  object: T,
  old: T,
  field: keyof ObjectMeta,
): T {
  const { [field]: own, ...metadata } = object.metadata;
  const kept = old.metadata[field];
  if (isEqual(own, kept)) return object;
  return {
    ...object,
    metadata: kept === undefined ? metadata : { ...metadata, [field]: kept },
  };
}

/** Increments the generation if the spec changed. */
export function countSpec<T extends WithSpec>(object: T, old: T): T {
  return count(object, old, !isEqual(object.spec, old.spec));
}

/** Increments the generation if `isChanged` is true. */
export function count<T extends ApiObject>(
  object: T,
  old: T,
  isChanged: boolean,
): T {
  if (!isChanged) return object;
  return withGeneration(object, (old.metadata.generation ?? 0) + 1);
}

/** Sets the generation of a new object to 1. */
export function firstGeneration<T extends ApiObject>(object: T): T {
  return withGeneration(object, 1);
}

function withGeneration<T extends ApiObject>(
  object: T,
  generation: number,
): T {
  const metadata = copyOf(object.metadata);
  metadata.generation = generation;
  const raised = copyOf(object);
  raised.metadata = metadata;
  return raised as T;
}
