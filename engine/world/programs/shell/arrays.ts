// Bash arrays. Each element is stored as a separate variable, such as 'a[0]',
// and the first is also stored as 'a'.
// Upstream: bash, array.c. Associative arrays are not supported.

import type { Process } from '../../../kernel/process.ts';
import type { Streams } from '../program.ts';
import { arithmetic } from './arithmetic.ts';
import { expandText, expandWord } from './expand.ts';
import { SyntaxProblem } from './expansion.ts';
import type { Shell } from './shell.ts';
import type { Assignment } from './tree.ts';

/** Returns an array's elements as [index, value] pairs. */
function numbered(shell: Shell, name: string): readonly [number, string][] {
  return [...shell.variables].flatMap(([key, value]) => {
    const isItem = key.startsWith(`${name}[`);
    return isItem ? [[Number(key.slice(name.length + 1, -1)), value]] : [];
  });
}

/** Splits 'a[1]' into 'a' and '1'; undefined for a plain name. */
function subscripted(name: string): readonly [string, string] | undefined {
  const at = name.indexOf('[');
  return at < 0 ? undefined : [name.slice(0, at), name.slice(at + 1, -1)];
}

/** Expands '@' or 'a[@]' to a list. Returns undefined for a scalar. */
export function itemsOf(
  shell: Shell,
  name: string,
): readonly string[] | undefined {
  if (name === '@') return shell.positional.slice(1);
  const [array, subscript] = subscripted(name) ?? [];
  if (subscript !== '@' && subscript !== '*') return undefined;
  const items = numbered(shell, array!).toSorted(([a], [b]) => a - b)
    .map(([, value]) => value);
  const only = shell.variables.get(array!);
  return items.length === 0 && only !== undefined ? [only] : items;
}

/** Evaluates a subscript to get the stored variable's name, such as 'a[2]' for
 *  'a[i+1]'. */
export function ownName(shell: Shell, name: string): string {
  const [array, subscript = ''] = subscripted(name) ?? [];
  if (array === undefined) return name;
  if (!shell.options.has(BASH)) throw new SyntaxProblem('bad substitution');
  const number = arithmetic(subscript, shell);
  const { length } = numbered(shell, array);
  const index = number < 0 ? length + number : number;
  return index === 0 && length === 0 ? array : `${array}[${index}]`;
}

/** The shell option that enables bash features that busybox lacks. */
export const BASH = 'bash';

/** Expands an assignment to the variables that it sets. */
export function* assigned(
  shell: Shell,
  { name, to, items, isAppended = false }: Assignment,
  streams: Streams,
): Process<readonly (readonly [string, string])[]> {
  if (items === undefined) {
    const own = ownName(shell, name);
    const before = isAppended ? shell.variable(own) : '';
    const value = before + (yield* expandText(shell, to, streams));
    return own.endsWith('[0]') ? [[own, value], [name.split('[')[0]!, value]]
      : [[own, value]];
  }
  if (!shell.options.has(BASH)) {
    throw new SyntaxProblem('syntax error: unexpected "("');
  }
  const values = isAppended ? [...itemsOf(shell, `${name}[@]`)!] : [];
  for (const word of items) {
    values.push(...yield* expandWord(shell, word, streams));
  }
  for (const [index] of numbered(shell, name)) {
    shell.variables.delete(`${name}[${index}]`);
  }
  if (values.length === 0) {
    shell.variables.delete(name);
    return [];
  }
  return [
    [name, values[0]!],
    ...values.map((value, index) => [`${name}[${index}]`, value] as const),
  ];
}
