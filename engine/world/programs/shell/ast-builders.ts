// Constructors for syntax tree nodes that the shell parser synthesizes, such as
// assignments and declarations.
// Upstream: bash, make_cmd.c. Here, bash-only syntax is desugared into the
// commands and loops of a simpler shell.

import type { Assignment, Node, Simple, Word } from './tree.ts';

const ASSIGNMENT = /^([A-Za-z_]\w*(?:\[[^\]=]*\])?)(\+?)=/;
/** The parsed form of "$@". */
export const ALL_ARGUMENTS: Word = [
  { kind: 'variable', name: '@', quoted: true },
];

/** The bash builtins that declare variables. */
export const DECLARE = ['declare', 'typeset'];

export function plain(text: string): Word {
  return [{ kind: 'text', text, quoted: true }];
}

function simple(...words: readonly string[]): Simple {
  return {
    kind: 'simple', assignments: [], words: words.map(plain), redirects: [],
  };
}

/** Builds the command for `(( text ))`, which succeeds if the result is not
 *  0. */
export function calculation(text: string): Node {
  return simple('((', text);
}

/** Builds a syntax tree node that declares variables and then assigns them. A
 *  failing `$(…)` in an assignment does not affect the declaration's exit
 *  status. */
export function declaration(
  declare: Simple,
  assignments: readonly Assignment[],
): Node {
  const left: Node = { ...simple(), assignments };
  const right: Node = { kind: 'or', left, right: simple(':') };
  return { kind: 'and', left: declare, right };
}

export function assignmentOf(word: Word): Assignment | undefined {
  const [first, ...rest] = word;
  if (first?.kind !== 'text' || first.quoted) return undefined;
  const found = ASSIGNMENT.exec(first.text);
  if (found === null) return undefined;
  const text = first.text.slice(found[0].length);
  const head: Word = text === ''
    ? [] : [{ kind: 'text', text, quoted: false }];
  return {
    name: found[1]!, to: [...head, ...rest], isAppended: found[2] === '+',
  };
}
