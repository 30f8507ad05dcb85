// The functions available in Go templates.
// Upstream: text/template/funcs.go, and cli-runtime/pkg/printers/template.go
// for `exists` and `base64decode`. Only a subset is supported, and
// `base64encode` is our own addition.

import { fromBase64, toBase64 } from '../../machinery/api/base64.ts';
import { UsageError } from '../errors.ts';
import { goText } from '../go-format.ts';

type Fields = Readonly<Record<string | number, unknown>>;

/** Truthiness in Go templates: empty and zero values are false. */
export function isTrue(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value);
  return Object.keys(value).length > 0;
}

export const FUNCTIONS: Readonly<Record<string, (...of: never[]) => unknown>>
= {
  and: (...all: unknown[]) => all.find((each) => !isTrue(each)) ?? all.at(-1),
  base64decode: (text: string) => fromBase64(text),
  base64encode: (text: string) => toBase64(text),
  eq: (first: unknown, ...others: unknown[]) => others.includes(first),
  exists: (of: unknown, ...keys: (string | number)[]) => {
    const found = keys.reduce<unknown>((value, key) =>
      (value as Fields | undefined)?.[key], of);
    return found !== undefined;
  },
  ge: (a: number, b: number) => a >= b,
  gt: (a: number, b: number) => a > b,
  html: (...all: unknown[]) => printed(all).replace(/[<>&'"]/g, (sign) =>
    HTML[sign]!),
  index: (of: unknown, ...keys: (string | number)[]) =>
    keys.reduce<unknown>(itemOf, of),
  le: (a: number, b: number) => a <= b,
  len(of: unknown) {
    if (typeof of === 'string') return of.length;
    if (typeof of === 'object') return Object.keys(of ?? {}).length;
    throw problem(`error calling len: len of type ${typeOf(of)}`);
  },
  lt: (a: number, b: number) => a < b,
  ne: (a: unknown, b: unknown) => a !== b,
  not: (value: unknown) => !isTrue(value),
  or: (...all: unknown[]) => all.find(isTrue) ?? all.at(-1),
  print: (...all: unknown[]) => printed(all),
  printf: (form: string, ...all: unknown[]) => formatted(form, all),
  println: (...all: unknown[]) => `${all.map(goText).join(' ')}\n`,
  slice: (of: string | unknown[], ...range: number[]) => of.slice(...range),
  urlquery: (...all: unknown[]) =>
    encodeURIComponent(printed(all)).replaceAll('%20', '+'),
};

export function problem(text: string): UsageError {
  return new UsageError(`template: output:1: ${text}`);
}

const HTML: Readonly<Record<string, string>> = {
  '<': '&lt;', '>': '&gt;', '&': '&amp;', "'": '&#39;', '"': '&#34;',
};

export function typeOf(value: unknown): string {
  if (typeof value === 'number') return 'int';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

function itemOf(value: unknown, key: string | number): unknown {
  if (!Array.isArray(value)) return (value as Fields | undefined)?.[key];
  if (Number(key) < value.length) return value[Number(key)];
  throw problem(`error calling index: index out of range: ${key}`);
}

/** Like Go's fmt.Sprint: adds a space only between two non-string values. */
function printed(all: readonly unknown[]): string {
  return all.map((value, i) => {
    const isParted = i > 0 && typeof value !== 'string'
      && typeof all[i - 1] !== 'string';
    return `${isParted ? ' ' : ''}${goText(value)}`;
  }).join('');
}

/** Implements `printf` for %s, %v, %d, %q, %t, %x and %f, with flags, width and
 *  precision, as in %-20s, %03d and %.2f. */
function formatted(form: string, values: readonly unknown[]): string {
  const left = [...values];
  return form.replace(/%([-0]?)(\d*)(?:\.(\d+))?([svdqtxf%])/g,
    (_, flag: string, width: string, digits: string | undefined, verb) => {
      if (verb === '%') return '%';
      const text = oneFormatted(verb as string, left.shift(), digits);
      if (flag === '-') return text.padEnd(Number(width));
      return text.padStart(Number(width), flag === '0' ? '0' : ' ');
    });
}

function oneFormatted(
  verb: string,
  value: unknown,
  digits: string | undefined,
): string {
  if (verb === 'q') return JSON.stringify(value);
  if (verb === 'f') return Number(value).toFixed(Number(digits ?? 6));
  if (verb === 'x' && typeof value === 'number') return value.toString(16);
  return goText(value);
}
