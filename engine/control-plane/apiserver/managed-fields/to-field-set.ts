// Collects the fields that an apply configuration sets, and validates their
// types.
// Upstream: structured-merge-diff typed/{tofieldset,validate}.go. The fields
// and messages match upstream's, but are computed in a single pass. Unlike
// upstream, a value of the wrong type is printed as JSON.

import { goText } from '../patch/patch-body.ts';
import { DEPTH_MAX } from '../patch/merge-patch.ts';
import { isRecord } from '../validation/decode.ts';
import { insert, textOf } from './field-set.ts';
import type { FieldSet, Step } from './field-set.ts';
import { shapeAt, shapeOfItems, stepTo } from './merge-schema.ts';
import type { Shape } from './merge-schema.ts';

export interface ParsedFields {
  readonly set: FieldSet;
  /** One error message per invalid field, including its path. */
  readonly complaints: readonly string[];
}

export function fieldsOf(value: unknown, shape: Shape): ParsedFields {
  const reader = new Reader();
  reader.read(value, shape, [], reader.set);
  return reader;
}

class Reader implements ParsedFields {
  readonly set: FieldSet = {};
  readonly complaints: string[] = [];

  /** Adds a value's fields to `set`. The contents of an atomic value are
   *  validated but not added. */
  read(
    value: unknown,
    shape: Shape,
    path: readonly Step[],
    set: FieldSet,
  ): void {
    const kind = kindOf(value, shape);
    const isOne = kind === 'scalar' || (shape?.isAtomic ?? kind === 'list');
    if (isOne) insert(set, path);
    const complaint = complaintOf(value, kind, shape);
    if (complaint !== undefined) return this.#complain(path, complaint);
    if (path.length > DEPTH_MAX) {
      return this.#complain([], 'exceeded max depth');
    }
    const inner = isOne ? {} : set;
    if (isRecord(value)) this.#readFields(value, shape, path, inner);
    else if (Array.isArray(value)) this.#readItems(value, shape, path, inner);
  }

  #complain(path: readonly Step[], text: string): void {
    const where = path.map(textOf).join('');
    this.complaints.push(where === '' ? text : `${where}: ${text}`);
  }

  #readFields(
    value: Readonly<Record<string, unknown>>,
    shape: Shape,
    path: readonly Step[],
    set: FieldSet,
  ): void {
    for (const name of Object.keys(value)) {
      const at = [...path, `f:${name}`];
      const sent = value[name];
      const inner = shapeAt(shape, name);
      if (sent === undefined) continue;
      if (inner === null) {
        this.#complain(at, 'field not declared in schema');
        continue;
      }
      this.read(sent, inner, at, set);
      const isEmpty = sent === null
        || (isRecord(sent) && Object.keys(sent).length === 0);
      if (isEmpty || shape?.struct === undefined) insert(set, at);
    }
  }

  #readItems(
    value: readonly unknown[],
    shape: Shape,
    path: readonly Step[],
    set: FieldSet,
  ): void {
    const seen = new Set<Step>();
    const inner = shapeOfItems(shape);
    value.forEach((item, index) => {
      const step = shape?.keys === undefined
        ? `i:${index}` : stepTo(shape, item);
      if (step === undefined) {
        return this.#complain(path, `element ${index}: ${keyless(shape!)}`);
      }
      if (seen.has(step)) {
        this.#complain(path, `duplicate entries for key ${textOf(step)}`);
      }
      seen.add(step);
      this.read(item, inner, [...path, step], set);
      insert(set, [...path, step]);
    });
  }
}

type Kind = 'scalar' | 'list' | 'map';

function kindOf(value: unknown, shape: Shape): Kind {
  const kind = shape?.type.kind;
  if (kind !== undefined) return kind === 'struct' ? 'map' : kind;
  return Array.isArray(value) ? 'list' : isRecord(value) ? 'map' : 'scalar';
}

function keyless({ keys = [] }: NonNullable<Shape>): string {
  if (keys.length === 0) {
    return 'associative list without keys has an element that\'s no value';
  }
  const names = keys.map((key) => JSON.stringify(key)).join(' ');
  return 'associative list with keys has an element that omits all key fields '
    + `[${names}] (and doesn't have default values for any key fields)`;
}

function complaintOf(
  value: unknown,
  kind: Kind,
  shape: Shape,
): string | undefined {
  if (value === null || shape === undefined) return undefined;
  if (kind !== 'scalar') {
    const fits = kind === 'list' ? Array.isArray(value) : isRecord(value);
    return fits ? undefined : `expected ${kind}, got &{${goText(value)}}`;
  }
  const { name, isText } = shape.type as { name: string; isText: boolean };
  if (isText || name === 'bytes') {
    return typeof value === 'string' ? undefined
      : 'expected string, got &value.valueUnstructured{Value:'
        + `${JSON.stringify(value)}}`;
  }
  if (name === 'bool') {
    return typeof value === 'boolean'
      ? undefined : `expected boolean, got &{${goText(value)}}`;
  }
  if (!name.startsWith('int') || name === 'intOrString') {
    return typeof value === 'object'
      ? `expected any scalar, got &{${goText(value)}}` : undefined;
  }
  return typeof value === 'number' ? undefined
    : `expected numeric (int or float), got ${typeof value}`;
}
