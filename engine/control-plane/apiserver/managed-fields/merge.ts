// Merges an apply configuration into an object, and removes fields from an
// object. Untouched subtrees are shared, not copied.
// Upstream: structured-merge-diff typed/{merge,remove}.go. The results match
// upstream's, including the order of list items.

import { copyOf } from '../../../kernel/copy.ts';
import { put } from '../patch/merge-patch.ts';
import { isRecord } from '../validation/decode.ts';
import type { FieldSet, Step } from './field-set.ts';
import { isEmptySet, isSelfIn } from './field-set.ts';
import { isOne, isPlain, shapeBelow, stepTo } from './merge-schema.ts';
import type { Shape } from './merge-schema.ts';

/** Returns `live` with `sent` merged into it. Both must conform to `shape`. */
export function merge(live: unknown, sent: unknown, shape: Shape): unknown {
  if (sent === undefined || sent === live) return live;
  if (isPlain(live) || isOne(live, shape)) return sent;
  if (Array.isArray(live)) {
    return mergeItems(live, (sent ?? []) as readonly unknown[], shape);
  }
  if (!isRecord(live) || !isRecord(sent)) return live;
  let changed: Record<string, unknown> | undefined;
  for (const name of Object.keys(sent)) {
    const before = Object.hasOwn(live, name) ? live[name] : undefined;
    const after = merge(before, sent[name], shapeBelow(shape, `f:${name}`));
    if (after === before) continue;
    changed ??= copyOf(live);
    put(changed, name, after);
  }
  return changed ?? live;
}

/** Merges two lists. The items of `sent` keep their order. Items that are only
 *  in `live` keep their positions relative to the sent items. */
function mergeItems(
  live: readonly unknown[],
  sent: readonly unknown[],
  shape: Shape,
): readonly unknown[] {
  const steps = (items: readonly unknown[]): Step[] =>
    items.map((item) => stepTo(shape!, item) ?? '');
  const before = steps(live);
  const after = steps(sent);
  const shared = after.filter((step) => before.includes(step));
  const taken = new Set<Step>();
  const result: unknown[] = [];
  let l = 0;
  let s = 0;
  while (l < before.length || s < after.length) {
    const step = before[l];
    if (step !== undefined) {
      const isSent = after.includes(step);
      if (!isSent) result.push(live[l]);
      // Skip this live item for now if it comes later in the order of `sent`.
      const isLater = s < after.length && step !== after[s]
        && shared.length > 0 && shared[0] !== step;
      if (!isSent || isLater || taken.has(step) || step === after[s]) l += 1;
      if (!isSent || isLater) continue;
    }
    const next = after[s];
    if (next === undefined) continue;
    // If several live items have the same keys, do not merge the sent item with
    // any of them.
    const at = before.indexOf(next);
    const known = at === before.lastIndexOf(next) ? live[at] : undefined;
    result.push(merge(known, sent[s], shapeBelow(shape, next)));
    taken.add(next);
    if (shared[0] === next) shared.shift();
    s += 1;
  }
  const isSame = result.length === live.length
    && result.every((item, index) => item === live[index]);
  return isSame ? live : result;
}

/** Returns the value without the fields in `set`, or null if nothing is
 *  left. */
export function remove(value: unknown, set: FieldSet, shape: Shape): unknown {
  if (isEmptySet(set)) return value;
  if (isPlain(value) || isOne(value, shape)) return null;
  if (Array.isArray(value)) {
    const items = (value as readonly unknown[]).flatMap((item) => {
      const step = stepTo(shape!, item) ?? '';
      const below = set[step];
      if (below === undefined) return [item];
      return isSelfIn(below) ? []
        : [remove(item, below, shapeBelow(shape, step))];
    });
    return items.length > 0 ? items : null;
  }
  const kept: Record<string, unknown> = {};
  for (const [name, part] of Object.entries(value as object)) {
    const step = `f:${name}`;
    const below = set[step];
    if (below !== undefined && isSelfIn(below)) continue;
    put(kept, name, below === undefined
      ? part : remove(part, below, shapeBelow(shape, step)));
  }
  return isPlain(kept) ? null : kept;
}
