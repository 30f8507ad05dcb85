// Field sets in the tree format of managedFields. In memory, the set that
// contains `.spec.replicas` is {"f:spec": {"f:replicas": {".": {}}}}.
// Upstream: sigs.k8s.io/structured-merge-diff/fieldpath. The steps, order and
// messages match upstream's.

import { isRecord } from '../validation/decode.ts';

/** One element of a field path: `f:name` for a field, `k:{"name":"a"}` for the
 *  list item with these keys, `v:"a"` for a value in a set, or `i:0` for a list
 *  index. */
export type Step = string;

export interface FieldSet {
  [step: Step]: FieldSet;
}

/** The key that puts a field itself in the set, whether or not any of its
 *  children are. */
const SELF = '.';
/** The nesting limit, which is deeper than any field in the API. */
const DEPTH_MAX = 100;

export function isEmptySet(set: FieldSet): boolean {
  for (const _ in set) return false;
  return true;
}

/** Whether the set contains the field that this tree node stands for, as
 *  opposed to just its children. */
export function isSelfIn(node: FieldSet): boolean {
  return SELF in node;
}

/** Adds the field at `path` to the set. An empty path adds nothing. */
export function insert(set: FieldSet, path: readonly Step[]): void {
  let node = set;
  for (const step of path) node = node[step] ??= {};
  if (path.length > 0) node[SELF] = {};
}

export function union(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (inA, inB) => inA || inB);
}

/** Returns the union of many sets. It builds a single result, because repeated
 *  union() calls would take quadratic time. */
export function unionOf(sets: Iterable<FieldSet>): FieldSet {
  const all: FieldSet = {};
  for (const set of sets) addAll(all, set);
  return all;
}

function addAll(to: FieldSet, more: FieldSet): void {
  for (const step in more) addAll(to[step] ??= {}, more[step]!);
}

export function intersection(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (inA, inB) => inA && inB);
}

/** Returns the fields that are in `a` but not in `b`. Removing a field does not
 *  remove its parent or its children. */
export function difference(a: FieldSet, b: FieldSet): FieldSet {
  return combine(a, b, (inA, inB) => inA && !inB);
}

const NOTHING: FieldSet = Object.freeze({});

function combine(
  a: FieldSet,
  b: FieldSet,
  isKept: (inA: boolean, inB: boolean) => boolean,
): FieldSet {
  const result: FieldSet = {};
  const add = (step: Step): void => {
    if (step === SELF) {
      if (isKept(SELF in a, SELF in b)) result[SELF] = {};
      return;
    }
    const inner = combine(a[step] ?? NOTHING, b[step] ?? NOTHING, isKept);
    if (!isEmptySet(inner)) result[step] = inner;
  };
  for (const step in a) add(step);
  // Skip the fields that are only in `b` if the operation never keeps such
  // fields.
  if (!isKept(false, true)) return result;
  for (const step in b) {
    if (!(step in a)) add(step);
  }
  return result;
}

/** Returns the set without the field at the given path and all its children. */
export function without(
  set: FieldSet,
  [step, ...rest]: readonly Step[],
): FieldSet {
  if (step === undefined || set[step] === undefined) return set;
  const { [step]: inner, ...others } = set;
  if (rest.length === 0) return others;
  const left = without(inner!, rest);
  return isEmptySet(left) ? others : { ...others, [step]: left };
}

/** Serializes a set to the FieldsV1 format, with sorted keys and {} for a
 *  leaf. */
export function writtenSet(set: FieldSet): FieldSet {
  const steps = Object.keys(set).sort(inOrder);
  if (steps.length === 1 && steps[0] === SELF) return {};
  return Object.fromEntries(steps.map((step) =>
    [step, step === SELF ? {} : writtenSet(set[step]!)]));
}

/** Parses a set from the FieldsV1 format. Returns undefined if it is
 *  malformed. */
export function readSet(written: unknown, depth = 0): FieldSet | undefined {
  if (!isRecord(written) || depth > DEPTH_MAX) return undefined;
  const set: FieldSet = {};
  for (const step in written) {
    if (step === SELF) set[SELF] = {};
    else {
      const inner = readSet(written[step], depth + 1);
      if (inner === undefined || valuesOf(step) === undefined) return undefined;
      set[step] = isEmptySet(inner) ? { [SELF]: {} } : inner;
    }
  }
  return set;
}

/** Formats the path of each field, such as
 *  `.spec.containers[name="a"].image`. */
export function pathsOf(set: FieldSet, before = ''): string[] {
  const steps = Object.keys(set).filter((step) => step !== SELF).sort(inOrder);
  const own = steps.filter((step) => SELF in set[step]!);
  return [
    ...own.map((step) => before + textOf(step)),
    ...steps.flatMap((step) => pathsOf(set[step]!, before + textOf(step))),
  ];
}

export function textOf(step: Step): string {
  const values = valuesOf(step)!;
  if (step.startsWith('f:')) return `.${values[0]}`;
  if (step.startsWith('i:')) return `[${values[0]}]`;
  const texts = values.map((value) => JSON.stringify(value));
  if (step.startsWith('v:')) return `[=${texts[0]}]`;
  const pairs = texts.flatMap((text, index) =>
    (index % 2 === 0 ? [] : [`${values[index - 1]}=${text}`]));
  return `[${pairs.join(',')}]`;
}

const KINDS = '.fkvi';

/** Orders steps: fields first, then list items by key. Numbers compare
 *  numerically and strings lexically. */
function inOrder(a: Step, b: Step): number {
  const kind = KINDS.indexOf(a[0]!) - KINDS.indexOf(b[0]!);
  if (kind !== 0 || a === b) return kind;
  const x = valuesOf(a)!;
  const y = valuesOf(b)!;
  const at = x.findIndex((value, index) => value !== y[index]);
  return at < 0 || (y.length > at && x[at]! < y[at]!) ? -1 : 1;
}

type Value = string | number | boolean;

/** Parses a step into a field name, a value, or alternating key names and
 *  values. Returns undefined if the step is malformed. */
function valuesOf(step: Step): readonly Value[] | undefined {
  const rest = step.slice(2);
  if (step.startsWith('f:')) return [rest];
  if (!/^[kvi]:/.test(step)) return undefined;
  try {
    const value = JSON.parse(rest) as Value | Record<string, Value>;
    if (typeof value !== 'object') return [value];
    return step.startsWith('k:') ? Object.entries(value).flat() : undefined;
  } catch {
    return undefined;
  }
}
