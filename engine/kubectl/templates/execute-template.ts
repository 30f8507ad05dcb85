// Executes a parsed Go template on an object.
// Upstream: text/template/exec.go. The output matches kubectl's.

import { goText } from '../go-format.ts';
import { FUNCTIONS, isTrue, problem } from './functions.ts';
import type { Node, Operand, Pipeline } from './go-template.ts';

type Variables = Readonly<Record<string, unknown>>;
type Fields = Readonly<Record<string, unknown>>;

const NO_VALUE = '<no value>';

/** Renders template nodes. `dot` is the current value of `.`. */
export function fill(
  nodes: readonly Node[],
  dot: unknown,
  given: Variables = { $: dot },
): string {
  let variables = given;
  let text = '';
  for (const node of nodes) {
    if (node.kind === 'text') {
      text += node.text;
      continue;
    }
    const value = valueOf(node.pipeline, dot, variables);
    const { kind, body, otherwise, variables: names } = node;
    if (kind === 'range') {
      text += repeat(node, value, dot, variables);
      continue;
    }
    const named = { ...variables, ...(names[0] && { [names[0]]: value }) };
    if (kind !== 'output') {
      text += isTrue(value) ? fill(body, kind === 'with' ? value : dot, named)
        : fill(otherwise, dot, variables);
    } else if (names.length > 0) variables = named;
    else text += goText(value ?? NO_VALUE);
  }
  return text;
}

/** Renders a `range`. It iterates over a list by index, over a map in key
 *  order, and over a number n from 0 to n - 1. */
function repeat(
  { body, otherwise, variables: names }: Exclude<Node, { kind: 'text' }>,
  over: unknown,
  dot: unknown,
  variables: Variables,
): string {
  if (typeof over === 'string' || typeof over === 'boolean') {
    throw problem(`range can't iterate over ${over}`);
  }
  const value = typeof over === 'number'
    ? Array.from({ length: over }, (_, i) => i) : over;
  const isList = Array.isArray(value);
  const entries = Object.entries((value ?? {}) as Fields);
  if (!isList) entries.sort(([a], [b]) => (a < b ? -1 : 1));
  if (entries.length === 0) return fill(otherwise, dot, variables);
  return entries.map(([key, item]) => {
    const both = [isList ? Number(key) : key, item];
    const given = names.length === 1 ? [item] : both;
    const own = Object.fromEntries(names.map((name, i) => [name, given[i]]));
    return fill(body, item, { ...variables, ...own });
  }).join('');
}

function valueOf(
  pipeline: Pipeline,
  dot: unknown,
  variables: Variables,
): unknown {
  let last: readonly unknown[] = [];
  for (const { name, operands } of pipeline) {
    const values = operands.map((operand) => read(operand, dot, variables));
    last = [name === undefined ? values[0]
      : FUNCTIONS[name]!(...[...values, ...last] as never[])];
  }
  return last[0];
}

function read(operand: Operand, dot: unknown, variables: Variables): unknown {
  if ('value' in operand) return operand.value;
  const { names } = operand;
  if ('pipeline' in operand) {
    return names.reduce(fieldOf, valueOf(operand.pipeline, dot, variables));
  }
  const { of } = operand;
  if (of !== '' && !Object.hasOwn(variables, of)) {
    throw problem(`undefined variable "${of}"`);
  }
  return names.reduce(fieldOf, of === '' ? dot : variables[of]);
}

function fieldOf(value: unknown, name: string): unknown {
  if (value === undefined || value === null) return undefined;
  if (typeof value === 'object' && !Array.isArray(value)) {
    return Object.hasOwn(value, name) ? (value as Fields)[name] : undefined;
  }
  throw problem(`can't evaluate field ${name} in type interface {}`);
}
