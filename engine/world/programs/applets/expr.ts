// The `expr` command, which evaluates its arguments as an expression.
// Upstream: busybox, coreutils/expr.c. This version has no `&` or `|`, and
// string operators work only on a single pair of operands.

import { arithmetic } from '../shell/arithmetic.ts';
import type { Command } from '../shell/commands.ts';
import type { Shell } from '../shell/shell.ts';
import { PatternProblem, regexOf } from './regex.ts';

export const expr: Command = (shell, args, streams) => {
  try {
    const value = String(valueOf(shell, args.slice(1)));
    streams.out(`${value}\n`);
    return value === '0' || value === '' ? 1 : 0;
  } catch (error) {
    if (!(error instanceof PatternProblem)) throw error;
    streams.error(`expr: ${error.message}\n`);
    return 2;
  }
};

function valueOf(shell: Shell, words: readonly string[]): string | number {
  const [left = '', operator, right = ''] = words;
  if (words.length === 1) return left;
  if (left === 'length') return operator!.length;
  if (operator === ':' || left === 'match') {
    const [text, pattern] = left === 'match' ? [operator!, right]
      : [left, right];
    const found = regexOf(`^${pattern}`, false).exec(text);
    return found === null ? 0 : found[1] ?? found[0].length;
  }
  const isText = words.length === 3 && !/^-?\d+$/.test(left);
  if (isText && operator === '=') return Number(left === right);
  if (isText && operator === '!=') return Number(left !== right);
  return arithmetic(words.map((word) => (word === '=' ? '==' : word)).join(' '),
    shell);
}
