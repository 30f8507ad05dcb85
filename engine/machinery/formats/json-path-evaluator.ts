// Evaluates a parsed JSONPath template against a value.
// Upstream: client-go/util/jsonpath/jsonpath.go with missing keys allowed. The
// results and errors match upstream's, except that map fields are sorted by
// name. Upstream's order is random.

import { UsageError } from '../base/usage-error.ts';
import type { Part, Path, Slice, Step } from './json-path.ts';

type Fields = Readonly<Record<string, unknown>>;
type Values = readonly unknown[];

/** Returns one list of values for each part of the template, in order. */
export function findAll(
  parts: readonly Part[],
  value: unknown,
): readonly Values[] {
  return parts.flatMap((part) => {
    if ('text' in part) return [[part.text]];
    const found = follow([value], part.path);
    const { body } = part;
    return body === undefined
      ? [found] : found.flatMap((each) => findAll(body, each));
  });
}

function follow(values: Values, path: Path): Values {
  return path.reduce<Values>(take, values);
}

function take(values: Values, step: Step): Values {
  switch (step.kind) {
    case 'field': return values.flatMap((value) => fieldOf(value, step.name));
    case 'every': return values.flatMap(within);
    case 'descent': return values.flatMap(descend);
    case 'slice': return values.flatMap((value) => sliceOf(value, step.of));
    case 'union':
      return step.paths.flatMap((path) => follow(values, path));
    case 'filter': return values.flatMap((value) => filtered(value, step));
    // A string literal yields itself once, and any other literal once per
    // input.
    case 'value': return typeof step.value === 'string'
      ? [step.value] : values.map(() => step.value);
    case 'word': throw new UsageError(step.word === 'end'
      ? 'not in range, nothing to end'
      : `unrecognized identifier ${step.word}`);
  }
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function fieldOf(value: unknown, name: string): Values {
  return isFields(value) && Object.hasOwn(value, name) ? [value[name]] : [];
}

function within(value: unknown): Values {
  if (Array.isArray(value)) return value as Values;
  return isFields(value)
    ? Object.keys(value).sort().map((name) => value[name]) : [];
}

/** Recursive descent: returns the value and all its descendants, except those
 *  that have no children. */
function descend(value: unknown): Values {
  const inner = within(value);
  return inner.length === 0 ? [] : [value, ...inner.flatMap(descend)];
}

function sliceOf(value: unknown, { from = 0, to, step = 1 }: Slice): Values {
  if (value === null || value === undefined) return [];
  if (!Array.isArray(value)) {
    throw new UsageError(`${typeName(value)} is not array or slice`);
  }
  const { length } = value;
  const start = from < 0 ? from + length : from;
  const end = to === undefined ? length : to < 0 ? to + length : to;
  if (start === end) return [];
  for (const [index, isOut] of [
    [start, start < 0 || start >= length], [end - 1, end < 0 || end > length],
  ] as const) {
    if (!isOut) continue;
    throw new UsageError(
      `array index out of bounds: index ${index}, length ${length}`);
  }
  if (start > end) {
    throw new UsageError(
      `starting index ${start} is greater than ending index ${end}`);
  }
  if (step <= 0) throw new UsageError('step must be > 0');
  return (value as Values).slice(start, end).filter((_, i) => i % step === 0);
}

function typeName(value: unknown): string {
  return typeof value === 'object' ? 'map[string]interface {}'
    : typeof value === 'number' ? 'int64'
      : typeof value === 'boolean' ? 'bool' : 'string';
}

function filtered(
  value: unknown,
  { left, operator, right }: Extract<Step, { readonly kind: 'filter' }>,
): Values {
  if (!Array.isArray(value)) {
    throw new UsageError(`${String(value)} is not array or slice and cannot be `
      + 'filtered');
  }
  return (value as Values).filter((item) => {
    const lefts = follow([item], left);
    if (operator === 'exists') return lefts.length > 0;
    const rights = follow([item], right);
    if (lefts.length === 0 || rights.length === 0) return false;
    if (lefts.length > 1 || rights.length > 1) {
      throw new UsageError('can only compare one element at a time');
    }
    return compare(lefts[0], operator, rights[0]);
  });
}

function compare(left: unknown, operator: string, right: unknown): boolean {
  if (typeof left !== typeof right || typeof left === 'object') {
    throw new UsageError('incompatible types for comparison');
  }
  const [a, b] = [left as string, right as string];
  switch (operator) {
    case '==': return a === b;
    case '!=': return a !== b;
    case '<': return a < b;
    case '>': return a > b;
    case '<=': return a <= b;
    case '>=': return a >= b;
    default: throw new UsageError(`unrecognized filter operator ${operator}`);
  }
}
