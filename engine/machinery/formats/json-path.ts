// Parses the JSONPath templates of kubectl and of custom resource columns: text
// with paths in braces, ranges, filters and slices.
// Upstream: client-go/util/jsonpath/parser.go. The grammar and errors match
// upstream's. Unlike upstream, this parser stores the body of a `{range}`
// inside the range's node.

import { UsageError } from '../base/usage-error.ts';

export type Step =
  | { readonly kind: 'field'; readonly name: string }
  | { readonly kind: 'every' }
  | { readonly kind: 'descent' }
  | { readonly kind: 'slice'; readonly of: Slice }
  | { readonly kind: 'union'; readonly paths: readonly Path[] }
  | { readonly kind: 'filter'; readonly left: Path; readonly right: Path;
    readonly operator: string }
  | { readonly kind: 'value'; readonly value: string | number | boolean }
  /** An unknown identifier, which is reported when the template is
   *  evaluated. */
  | { readonly kind: 'word'; readonly word: string };

export type Path = readonly Step[];

/** A slice of a list. The bounds default to the start and end of the list. */
export interface Slice {
  readonly from?: number;
  readonly to?: number;
  readonly step?: number;
}

export type Part =
  | { readonly text: string }
  | { readonly path: Path; readonly body?: readonly Part[] };

/** Parses a JSONPath template. Throws a UsageError that says what is wrong. */
export function parseTemplate(template: string): readonly Part[] {
  const reader = new Reader(template);
  const parts = partsIn(reader, false);
  return parts;
}

class Reader {
  readonly text: string;
  at = 0;

  constructor(text: string) {
    this.text = text;
  }

  get next(): string {
    return this.text.charAt(this.at);
  }

  /** Consumes a match at the current position. If there is none, returns
   *  undefined and does not advance. */
  take(pattern: RegExp): RegExpExecArray | undefined {
    const sticky = new RegExp(pattern.source, 'y');
    sticky.lastIndex = this.at;
    const found = sticky.exec(this.text);
    if (found === null) return undefined;
    this.at += found[0].length;
    return found;
  }
}

/** Parses up to the end of the template, or up to `{end}` within a range. */
function partsIn(reader: Reader, isRange: boolean): Part[] {
  const parts: Part[] = [];
  while (reader.next !== '') {
    const [text] = reader.take(/[^{]+/) ?? [];
    if (text !== undefined) {
      parts.push({ text });
      continue;
    }
    reader.at += 1;
    const path = pathIn(reader);
    const [first, ...rest] = path;
    const word = first?.kind === 'word' ? first.word : '';
    if (word === 'end' && isRange) return parts;
    if (word === 'range') {
      parts.push({ path: rest, body: partsIn(reader, true) });
    } else parts.push({ path });
  }
  return parts;
}

/** Parses from just after an opening brace through its closing brace. */
function pathIn(reader: Reader): Path {
  const steps: Step[] = [];
  while (reader.take(/\}/) === undefined) {
    if (reader.take(/[ @$]/) !== undefined) continue;
    steps.push(...stepsIn(reader, steps.at(-1)));
  }
  return steps;
}

function stepsIn(reader: Reader, last: Step | undefined): readonly Step[] {
  if (reader.take(/\[\?\(/) !== undefined) return [filterIn(reader)];
  if (reader.take(/\.\./) !== undefined) {
    if (last?.kind === 'descent') {
      throw new UsageError('invalid multiple recursive descent');
    }
    const field = /\w/.test(reader.next) ? [fieldIn(reader)] : [];
    return [{ kind: 'descent' }, ...field];
  }
  if (reader.take(/\./) !== undefined) return [fieldIn(reader)];
  const { next } = reader;
  if (next === '[') return arrayIn(reader);
  if (next === '"' || next === "'") return [quoteIn(reader)];
  const [number] = reader.take(/[+-]?[\d.]+/) ?? [];
  if (number !== undefined) {
    const value = Number(number);
    if (!Number.isNaN(value)) return [{ kind: 'value', value }];
    throw new UsageError(`cannot parse number ${number}`);
  }
  const [word] = reader.take(/\w[^\s.,[\]$@{}]*/) ?? [];
  if (word === 'true' || word === 'false') {
    return [{ kind: 'value', value: word === 'true' }];
  }
  if (word !== undefined) return [{ kind: 'word', word }];
  if (next === '' || next === '\n' || next === '\r') {
    throw new UsageError('unclosed action');
  }
  const code = next.codePointAt(0)!.toString(16).toUpperCase();
  throw new UsageError('unrecognized character in action: '
    + `U+${code.padStart(4, '0')} '${next}'`);
}

/** Parses a field name. A backslash escapes a dot, as in
 *  kubernetes\.io/hostname. */
function fieldIn(reader: Reader): Step {
  const [text = ''] = reader.take(/(?:\\[^]|[^\s.,[\]$@{}\\])*/) ?? [];
  if (text === '*') return { kind: 'every' };
  return { kind: 'field', name: text.replaceAll('\\', '') };
}

function quoteIn(reader: Reader): Step {
  const quoted = reader.take(/"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'/);
  if (quoted === undefined) throw new UsageError('unterminated quoted string');
  return { kind: 'value', value: unquoted(quoted[0].slice(1, -1)) };
}

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n', t: '\t', r: '\r', b: '\b', f: '\f', v: '\v', a: '\u0007',
};

export function unquoted(text: string): string {
  return text.replace(/\\(u[\da-fA-F]{4}|x[\da-fA-F]{2}|[^])/g,
    (_, code: string) => (code.length > 1
      ? String.fromCharCode(parseInt(code.slice(1), 16))
      : ESCAPES[code] ?? code));
}

function arrayIn(reader: Reader): readonly Step[] {
  const [, inner] = reader.take(/\[([^\]\n]*)\]/) ?? [];
  if (inner === undefined) throw new UsageError('unterminated array');
  const parts = inner.split(',');
  if (parts.length > 1) {
    const paths = parts.map((part) => arrayIn(new Reader(`[${part.trim()}]`)));
    return [{ kind: 'union', paths }];
  }
  const [, key] = /^'([^']*)'$/.exec(inner) ?? [];
  if (key !== undefined) return pathIn(new Reader(`.${key}}`));
  if (inner === '*') return [{ kind: 'slice', of: {} }];
  const [, from, to, step] = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/.exec(inner) ?? [];
  if (from === undefined) throw new UsageError(`invalid array index ${inner}`);
  const of: Record<string, number> = {};
  for (const [name, text = ''] of Object.entries({ from, to, step })) {
    const digits = text.replace(':', '');
    if (digits !== '') of[name] = Number(digits);
  }
  // A single index is a slice of length one.
  if (to === undefined && of.from !== -1) of.to = (of.from ?? 0) + 1;
  return [{ kind: 'slice', of }];
}

/** Parses a filter such as `[?(@.status=="True")]`. Quoted strings in it may
 *  contain brackets. */
function filterIn(reader: Reader): Step {
  const [, inner] = reader.take(
    /((?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^"')\n])*)\)/,
  ) ?? [];
  if (inner === undefined) throw new UsageError('unterminated filter');
  if (reader.take(/\]/) === undefined) {
    throw new UsageError('unclosed array expect ]');
  }
  const side = (text: string): Path => pathIn(new Reader(`${text}}`));
  const [, left, operator = '', right = ''] =
    /^([^!<>=]+)([!<>=]+)(.+)$/.exec(inner) ?? [];
  return left === undefined
    ? { kind: 'filter', left: side(inner), operator: 'exists', right: [] }
    : { kind: 'filter', left: side(left), operator, right: side(right) };
}
