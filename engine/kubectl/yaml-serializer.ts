// Serializes objects to YAML exactly as kubectl does, including its choice of
// quotes and its line wrapping.
// Upstream: go.yaml.in/yaml/v2 (encode.go, emitterc.go). The output matches
// kubectl's, with two exceptions. U+0085, U+2028, U+2029 and U+007F to U+009F
// are escaped, because upstream's output for them would not parse back to the
// same string. In a string that starts with a byte order mark, only the
// characters that need escaping are escaped.

import { utf8 } from '../machinery/api/base64.ts';
import { plainValue } from './manifests/plain-scalar.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A string wraps at the first space after this column. */
const WIDTH = 80;
/** A key longer than this many bytes is written in the explicit `? ` form. */
const KEY_MAX = 128;

const DATE = '\\d{4}-(?:0?[1-9]|1[0-2])-(?:0?[1-9]|[12]\\d|3[01])';
const HOUR = '(?:[01]?\\d|2[0-3])(?::[0-5]?\\d){2}(?:[.,]\\d+)?';
/** Strings that other YAML parsers read as timestamps or base-60 numbers. */
const MISREAD = new RegExp(`^(?:${DATE}(?: ${HOUR}|[Tt]${HOUR}(?:Z|[-+]\\d\\d`
  + ':\\d\\d))?|[-+]?\\d[\\d_]*(?::[0-5]?\\d)+(?:\\.[\\d_]*)?)$');

/** Matches strings that YAML would misread without quotes. */
const NEEDS_QUOTES
  = /^[\s#,[\]{}&*!|>'"%@`]|^[-?:](?:\s|$)|^(?:---|\.\.\.)|:(?:\s|$)|\s#|\s$/;
/** Characters that must be escaped inside double quotes. This includes U+2028,
 *  which older parsers treat as a line break. */
const ESCAPED
  = /[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/;
/** Characters that have a single-letter escape. */
const LETTERS: Readonly<Record<string, string>> = {
  '\0': '0', '\x07': 'a', '\b': 'b', '\t': 't', '\n': 'n', '\v': 'v',
  '\f': 'f', '\r': 'r', '\x1b': 'e', '"': '"', '\\': '\\', '\x85': 'N',
  '\u2028': 'L', '\u2029': 'P',
};

/** Orders keys naturally: port2 comes before port10, and non-letters come
 *  before letters. */
function byName(a: string, b: string): number {
  const at = [...a].findIndex((sign, i) => sign !== b[i]);
  if (at < 0 || at >= b.length) return a.length - b.length;
  const [left, right] = [a.slice(at), b.slice(at)];
  const [isLetter, isOther] = [left, right].map((rest) => /^\p{L}/u.test(rest));
  if (isLetter !== isOther) return isLetter ? 1 : -1;
  const isWithin = /[1-9]\d*$/.test(a.slice(0, at)) && /^0|^.0/.test(
    left.charAt(0) + right.charAt(0));
  const [x = '', y = ''] = [left, right].map((rest) => /^\d*/.exec(rest)![0]);
  const start = isWithin ? '1' : '0';
  return Number(start + x) - Number(start + y) || x.length - y.length
    || (left < right ? -1 : 1);
}

/** Serializes a value to YAML with sorted keys and no trailing newline. */
export function yamlText(value: unknown): string {
  return block(value, '');
}

function isEmpty(value: object): boolean {
  return Object.keys(value).length === 0;
}

/** Formats a value in block style. Every line but the first gets `indent`. */
function block(value: unknown, indent: string): string {
  if (typeof value !== 'object' || value === null || isEmpty(value)) {
    return scalar(value, indent, indent.length);
  }
  const next = `\n${indent}`;
  if (Array.isArray(value)) {
    return (value as readonly unknown[])
      .map((item) => `- ${block(item, `${indent}  `)}`).join(next);
  }
  const fields = value as Fields;
  return Object.keys(fields).sort(byName).map((name) => {
    const field = fields[name];
    if (isLongKey(name)) {
      const inner = `${indent}  `;
      return `? ${text(name, inner, inner.length)}\n${indent}: ${
        block(field, inner)}`;
    }
    const key = `${text(name, indent, -Infinity)}:`;
    const isPlain = typeof field !== 'object' || field === null
      || isEmpty(field);
    if (isPlain) {
      const column = indent.length + key.length + 1;
      return `${key} ${scalar(field, `${indent}  `, column)}`;
    }
    const inner = Array.isArray(field) ? indent : `${indent}  `;
    return `${key}\n${inner}${block(field, inner)}`;
  }).join(next);
}

function scalar(value: unknown, indent: string, column: number): string {
  if (typeof value === 'string') return text(value, indent, column);
  if (value === null || value === undefined) return 'null';
  if (typeof value !== 'object') return String(value);
  return Array.isArray(value) ? '[]' : '{}';
}

function isLongKey(name: string): boolean {
  return /[\n\r\x85\u2028\u2029]/.test(name)
    || name.length > KEY_MAX / 3 && utf8(name).length > KEY_MAX;
}

/** Formats a string that starts at `column`. For a map key, callers pass
 *  -Infinity as the column, so that the key never wraps. */
function text(value: string, indent: string, column: number): string {
  if (typeof plainValue(value) !== 'string' || MISREAD.test(value)) {
    return `"${value}"`;
  }
  if (ESCAPED.test(value) || / \n| $/.test(value) && value.includes('\n')) {
    return doubleQuoted(value, indent, column);
  }
  if (value.includes('\n')) return literal(value, indent);
  if (!NEEDS_QUOTES.test(value)) return broken(value, indent, column);
  return broken(`'${value.replaceAll("'", "''")}'`, indent, column);
}

/** Double-quotes a string. If a line wraps at the first of several consecutive
 *  spaces, the following space is escaped. */
function doubleQuoted(value: string, indent: string, column: number): string {
  const signs = [...value];
  let line = '"';
  let at = column + 1;
  const lines: string[] = [];
  for (const [i, sign] of signs.entries()) {
    const mayBreak = sign === ' ' && at > WIDTH && i > 0
      && i < signs.length - 1 && signs[i - 1] !== ' ';
    if (mayBreak) {
      lines.push(line);
      line = `${indent}${signs[i + 1] === ' ' ? '\\' : ''}`;
      at = line.length;
      continue;
    }
    const written = /[\n"\\]/.test(sign) || ESCAPED.test(sign)
      ? escaped(sign) : sign;
    line += written;
    at += written.length;
  }
  return [...lines, `${line}"`].join('\n');
}

function escaped(sign: string): string {
  const letter = LETTERS[sign];
  if (letter !== undefined) return `\\${letter}`;
  const code = sign.codePointAt(0)!;
  const [mark, length] = code <= 0xff ? ['x', 2] as const
    : code <= 0xffff ? ['u', 4] as const : ['U', 8] as const;
  return `\\${mark}${code.toString(16).toUpperCase().padStart(length, '0')}`;
}

/** Formats a literal block (`|`). The chomping indicator encodes the trailing
 *  newlines: '-' for none, nothing for one, '+' for more. */
function literal(value: string, indent: string): string {
  const hint = /^[ \n]/.test(value) ? '2' : '';
  const chomp = !value.endsWith('\n')
    ? '-' : /(^|\n)\n$/.test(value) ? '+' : '';
  const lines = value.replace(/\n$/, '').split('\n')
    .map((line) => (line === '' ? '' : `${indent}${line}`));
  return `|${hint}${chomp}\n${lines.join('\n')}`;
}

/** Wraps a string at single spaces, except those next to an enclosing quote. */
function broken(value: string, indent: string, column: number): string {
  const parts = value.split(' ');
  const isQuote = (part: string): boolean => part === "'" || part === '"';
  let at = column;
  let result = '';
  for (const [i, part] of parts.entries()) {
    const isSingle = part !== '' && parts[i - 1] !== '';
    const mayBreak = isSingle && !(i === 1 && isQuote(parts[0]!))
      && !(i === parts.length - 1 && isQuote(part));
    if (i > 0 && at > WIDTH && mayBreak) {
      result += `\n${indent}`;
      at = indent.length;
    } else if (i > 0) {
      result += ' ';
      at += 1;
    }
    result += part;
    at += [...part].length;
  }
  return result;
}
