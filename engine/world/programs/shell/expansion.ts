// Parses shell expansions that start with a dollar sign or backquote: $x,
// ${x:-y}, $(…) and $((…)).
// Upstream: busybox, shell/ash.c (parsesub, parsebackq).

import { wordParts } from './lexer.ts';
import type { Part } from './tree.ts';

export class SyntaxProblem extends Error {
  override readonly name = 'SyntaxProblem';
}

const NAME = /^[A-Za-z_][A-Za-z0-9_]*/;
const SPECIAL = /^[?$!#@*0-9-]/;
const OPERATOR = /^(:[-+=?]|[-+=?]|##?|%%?|\/\/?|:|\^\^?|,,?)/;
/** Matches the subscript after an array name, as in ${a[1]} or ${a[@]}. */
const SUBSCRIPT = /^\[[^\]]+\]/;

interface Found {
  readonly part: Part;
  /** Position after the expansion. */
  readonly end: number;
}

export function expansionAt(
  text: string,
  at: number,
  quoted: boolean,
): Found {
  if (text[at] === '`') {
    const end = text.indexOf('`', at + 1);
    if (end < 0) throw new SyntaxProblem('unterminated backquote');
    const command = text.slice(at + 1, end).replace(/\\([\\$`])/g, '$1');
    return { part: { kind: 'command', text: command, quoted }, end: end + 1 };
  }
  if (text.startsWith('((', at + 1)) {
    const { inside, end } = enclosed(text, at + 3, ')');
    const word = wordParts(inside, 0, '').parts;
    // Skip the second closing parenthesis.
    return { part: { kind: 'arithmetic', word }, end: end + 1 };
  }
  if (text[at + 1] === '(') {
    const { inside, end } = enclosed(text, at + 2, ')');
    return { part: { kind: 'command', text: inside, quoted }, end };
  }
  if (text[at + 1] === '{') {
    const { inside, end } = enclosed(text, at + 2, '}');
    return { part: braced(inside, quoted), end };
  }
  const rest = text.slice(at + 1, at + 100);
  const name = NAME.exec(rest)?.[0] ?? SPECIAL.exec(rest)?.[0];
  if (name === undefined) {
    return { part: { kind: 'text', text: '$', quoted }, end: at + 1 };
  }
  const end = at + 1 + name.length;
  return { part: { kind: 'variable', name, quoted }, end };
}

/** Returns the text from `from` up to the matching closing bracket. */
function enclosed(
  text: string,
  from: number,
  close: string,
): { readonly inside: string; readonly end: number } {
  const open = close === ')' ? '(' : '{';
  let depth = 1;
  let quote = '';
  for (let i = from; i < text.length; i += 1) {
    const c = text[i]!;
    if (c === '\\') i += 1;
    else if (quote !== '') {
      if (c === quote) quote = '';
    } else if (c === "'" || c === '"') quote = c;
    else if (c === open) depth += 1;
    else if (c === close) depth -= 1;
    if (depth === 0) return { inside: text.slice(from, i), end: i + 1 };
  }
  throw new SyntaxProblem(`syntax error: unterminated "${open}"`);
}

function braced(text: string, quoted: boolean): Part {
  const isLength = text.startsWith('#') && text.length > 1;
  const named = isLength ? text.slice(1) : text;
  const bare = NAME.exec(named)?.[0] ?? SPECIAL.exec(named)?.[0] ?? '';
  const subscript = SUBSCRIPT.exec(named.slice(bare.length))?.[0] ?? '';
  const name = bare + subscript;
  const rest = named.slice(name.length);
  const operator = OPERATOR.exec(rest)?.[0];
  if (name === '' || (rest !== '' && (operator === undefined || isLength))) {
    throw new SyntaxProblem('bad substitution');
  }
  if (isLength) return { kind: 'variable', name, quoted, operator: 'length' };
  if (operator === undefined) return { kind: 'variable', name, quoted };
  const argument = wordParts(rest, operator.length, '').parts;
  return { kind: 'variable', name, quoted, operator, argument };
}
