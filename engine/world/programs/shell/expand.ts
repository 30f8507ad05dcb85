// Makes text of a word's parts. Upstream: busybox, shell/ash.c (expandarg).

import type { Process } from '../../../kernel/process.ts';
import { ExitRequest } from '../task.ts';
import { arithmetic } from './arithmetic.ts';
import { BASH, itemsOf, ownName } from './arrays.ts';
import { withoutBraces } from './braces.ts';
import { SyntaxProblem } from './expansion.ts';
import { parse } from './parser.ts';
import {
  compiled, filesMatching, isPattern, literal, matchesPattern, patternSource,
} from './glob.ts';
import type { Streams } from '../program.ts';
import type { Shell } from './shell.ts';
import type { Part, Variable, Word } from './tree.ts';

/** A word after expansion, with its form as a pattern in which quoted letters
 *  match only themselves. */
interface Field {
  text: string;
  pattern: string;
}

/** The fields that a word becomes: what is expanded without quotes is split
 *  at blanks and may vanish, and a pattern becomes the files that match. */
export function* expandWord(
  shell: Shell,
  word: Word,
  streams: Streams,
): Process<readonly string[]> {
  const [only, more] = word;
  if (more === undefined && only?.kind === 'text'
    && (only.quoted || !/^~|[*?{]|\[.*\]/.test(only.text))) return [only.text];
  const fields: string[] = [];
  const words = shell.options.has(BASH) ? withoutBraces(word) : [word];
  if (words.length > 1) {
    for (const each of words) {
      fields.push(...yield* expandWord(shell, each, streams));
    }
    return fields;
  }
  for (const { text, pattern } of yield* fieldsOf(shell, word, streams)) {
    if (!isPattern(pattern)) {
      fields.push(text);
      continue;
    }
    yield* shell.container.mounted();
    const found = filesMatching(
      shell.container.files, shell.directory, pattern);
    fields.push(...(found.length > 0 ? found : [text]));
  }
  return fields;
}

function* fieldsOf(
  shell: Shell,
  word: Word,
  streams: Streams,
): Process<readonly Field[]> {
  const fields: Field[] = [];
  let field: Field | undefined;
  const add = (text: string, pattern: string): void => {
    field ??= { text: '', pattern: '' };
    field.text += text;
    field.pattern += pattern;
  };
  const next = (): void => {
    if (field !== undefined) fields.push(field);
    field = undefined;
  };
  for (const part of word) {
    const items = part.kind === 'variable' && part.quoted
      && part.operator === undefined && !part.name.endsWith('*]')
      ? itemsOf(shell, part.name) : undefined;
    if (items !== undefined) {
      items.forEach((text, i) => {
        if (i > 0) next();
        add(text, literal(text));
      });
      continue;
    }
    const text = yield* expandPart(shell, part, streams);
    if (part.kind === 'text' && !part.quoted) {
      const isHome = field === undefined && /^~(\/|$)/.test(text);
      const whole = isHome ? `${homeOf(shell)}${text.slice(1)}` : text;
      add(whole, whole);
    } else if (part.kind === 'arithmetic' || part.quoted) {
      add(text, literal(text));
    } else {
      text.split(/[ \t\n]+/).forEach((piece, i) => {
        if (i > 0) next();
        if (piece !== '') add(piece, piece);
      });
    }
  }
  next();
  return fields;
}

function homeOf({ variables }: Shell): string {
  return variables.get('HOME') ?? '/root';
}

/** As one text, without splitting: for assignments and redirections. */
export function* expandText(
  shell: Shell,
  word: Word,
  streams: Streams,
): Process<string> {
  let text = '';
  for (const part of word) text += yield* expandPart(shell, part, streams);
  return text;
}

/** Expands a word to a pattern in which quoted letters match only
 *  themselves. */
export function* expandPattern(
  shell: Shell,
  word: Word,
  streams: Streams,
): Process<string> {
  let pattern = '';
  for (const part of word) {
    const text = yield* expandPart(shell, part, streams);
    const isLiteral = part.kind === 'arithmetic' || part.quoted;
    pattern += isLiteral ? literal(text) : text;
  }
  return pattern;
}

function* expandPart(
  shell: Shell,
  part: Part,
  streams: Streams,
): Process<string> {
  switch (part.kind) {
    case 'text': return part.text;
    case 'arithmetic': {
      const text = yield* expandText(shell, part.word, streams);
      return String(arithmetic(text, shell));
    }
    case 'command': {
      let text = '';
      const out = (more: string): void => { text += more; };
      const body = parse(part.text);
      yield* shell.run({ kind: 'subshell', body }, { ...streams, out });
      return text.replace(/\n+$/, '');
    }
    case 'variable': {
      return part.operator === undefined ? valueOf(shell, part.name)
        : yield* operated(shell, part, part.operator, streams);
    }
  }
}

function* operated(
  shell: Shell,
  { name, argument = [] }: Variable,
  operator: string,
  streams: Streams,
): Process<string> {
  const value = valueOf(shell, name);
  if (operator === 'length') {
    const { length } = name.includes('[') ? itemsOf(shell, name) ?? value
      : value;
    return String(length);
  }
  if (/[\^,]/.test(operator)) return recased(shell, value, operator);
  if (/[#%]/.test(operator)) {
    const pattern = yield* expandPattern(shell, argument, streams);
    return trimmed(value, operator, pattern);
  }
  const other = yield* expandText(shell, argument, streams);
  if (operator === ':') return part(value, other.split(':').map(Number));
  if (operator.startsWith('/')) return replaced(value, operator, other);
  const isSet = operator.startsWith(':')
    ? value !== '' : value !== '' || shell.variables.has(name);
  switch (operator.slice(-1)) {
    case '+': return isSet ? other : '';
    case '=': {
      if (!isSet) shell.variables.set(name, other);
      return isSet ? value : other;
    }
    case '?': {
      if (isSet) return value;
      streams.error(`sh: ${name}: ${other || 'parameter not set'}\n`);
      throw new ExitRequest(2);
    }
    default: return isSet ? value : other;
  }
}

function valueOf(shell: Shell, name: string): string {
  return itemsOf(shell, name)?.join(' ')
    ?? shell.variable(ownName(shell, name));
}

/** Writes all letters, or the first one, large or small. */
function recased(shell: Shell, value: string, operator: string): string {
  if (!shell.options.has(BASH)) throw new SyntaxProblem('bad substitution');
  const end = operator.length > 1 ? value.length : 1;
  const head = value.slice(0, end);
  return (operator.startsWith('^') ? head.toUpperCase() : head.toLowerCase())
    + value.slice(end);
}

/** Removes a match from the beginning (#) or the end (%) of a value: the
 *  longest one for ## and %%, else the shortest. */
function trimmed(value: string, operator: string, pattern: string): string {
  const isLongest = operator.length > 1;
  const isBegin = operator.startsWith('#');
  const { length } = value;
  for (let i = 0; i <= length; i += 1) {
    const size = isLongest ? length - i : i;
    const cut = isBegin ? value.slice(0, size) : value.slice(length - size);
    if (!matchesPattern(cut, pattern)) continue;
    return isBegin ? value.slice(size) : value.slice(0, length - size);
  }
  return value;
}

function replaced(value: string, operator: string, text: string): string {
  const [pattern = '', ...rest] = text.split('/');
  const flags = operator === '//' ? 'g' : '';
  return value.replace(compiled(patternSource(pattern), flags),
    () => rest.join('/'));
}

function part(value: string, [from = 0, length]: readonly number[]): string {
  const rest = value.slice(from);
  return length === undefined ? rest : rest.slice(0, length);
}
