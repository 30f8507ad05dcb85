// Computes the fields that differ between two versions of an object.
// Upstream: structured-merge-diff typed/compare.go. The results match
// upstream's, except that only the first of several list items with the same
// keys is compared.

import { isEqual } from '../../../machinery/api/equal.ts';
import { isRecord } from '../validation/decode.ts';
import { insert } from './field-set.ts';
import type { FieldSet, Step } from './field-set.ts';
import { isOne, isPlain, shapeBelow, stepTo } from './merge-schema.ts';
import type { Shape } from './merge-schema.ts';

/** The difference between two versions of an object. The two sets are
 *  disjoint. */
export interface Changes {
  /** Fields that were added or given a new value. */
  readonly set: FieldSet;
  readonly removed: FieldSet;
}

export function changesBetween(
  old: unknown,
  next: unknown,
  shape: Shape,
): Changes {
  const changes = { set: {}, removed: {} };
  compare(old, next, shape, [], changes);
  return changes;
}

/** Adds the differences under `path` to `changes`. An undefined value is
 *  absent, while null is present but empty. */
function compare(
  old: unknown,
  next: unknown,
  shape: Shape,
  path: readonly Step[],
  changes: Changes,
): void {
  if (old === next) return;
  const isWhole = isOne(old ?? next, shape) || (isPlain(old) && isPlain(next));
  if (old === undefined) insert(changes.set, path);
  else if (next === undefined) insert(changes.removed, path);
  else if (isWhole && !isEqual(old, next)) insert(changes.set, path);
  if (isWhole) return;
  const before = partsOf(old, shape);
  const after = partsOf(next, shape);
  for (const step of new Set([...before.keys(), ...after.keys()])) {
    compare(before.get(step), after.get(step), shapeBelow(shape, step),
      [...path, step], changes);
  }
}

function partsOf(value: unknown, shape: Shape): Map<Step, unknown> {
  const parts = new Map<Step, unknown>();
  if (Array.isArray(value)) {
    for (const item of value as readonly unknown[]) {
      const step = stepTo(shape!, item);
      if (step !== undefined && !parts.has(step)) parts.set(step, item);
    }
  } else if (isRecord(value)) {
    for (const name in value) parts.set(`f:${name}`, value[name]);
    // A field that is always serialized counts as present, even when unset.
    for (const { name, isAlwaysWritten } of shape?.struct?.list ?? []) {
      if (isAlwaysWritten && value[name] === undefined) {
        parts.set(`f:${name}`, null);
      }
    }
  }
  return parts;
}
