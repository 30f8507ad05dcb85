// Translates the character classes of a Go regular expression into JavaScript
// patterns that match one character. Negation uses a lookahead, because a
// nested negated class would change its meaning under the `i` flag.
// Upstream: regexp/syntax/parse.go (parseClass, parseEscape), perl_groups.go.

import { one, PatternError } from './regex-scanner.ts';
import type { TextReader } from './regex-scanner.ts';

const PERL: Readonly<Record<string, string>> = {
  d: '[0-9]', s: '[\\t\\n\\f\\r ]', w: '[0-9A-Za-z_]',
};

const POSIX: Readonly<Record<string, string>> = {
  alnum: '[0-9A-Za-z]', alpha: '[A-Za-z]', ascii: '[\\0-\\x7f]',
  blank: '[\\t ]', cntrl: '[\\0-\\x1f\\x7f]', digit: '[0-9]', graph: '[!-~]',
  lower: '[a-z]', print: '[ -~]', punct: '[!-\\/:-@\\[-`{-~]',
  space: '[\\t-\\r ]', upper: '[A-Z]', word: '[0-9A-Za-z_]',
  xdigit: '[0-9A-Fa-f]',
};

const LETTERS: Readonly<Record<string, number>> = {
  a: 7, f: 12, n: 10, r: 13, t: 9, v: 11,
};

/** Matches a Go escape sequence: a control letter, octal digits, hex digits, or
 *  escaped punctuation. */
const ESCAPE = new RegExp([
  '\\\\(?:([afnrtv])', '(0[0-7]{0,2}|[1-7][0-7]{1,2})',
  'x(?:([\\da-fA-F]{2})|\\{([\\da-fA-F]+)\\})', '([\\0-\\/:-@[-`{-\\x7f]))',
].join('|'), 'y');
const CODE_MAX = 0x10ffff;

/** Reads the next class, escape, dot or literal and returns it as a JavaScript
 *  pattern. With `dotsAll`, a dot also matches a newline. */
export function charactersIn(text: TextReader, dotsAll: boolean): string {
  if (text.take(/\./uy) !== undefined) return dotsAll ? '[^]' : '[^\\n]';
  if (text.next === '[') return bracketed(text);
  return named(text) ?? one(character(text));
}

function not(source: string): string {
  return `(?!${source})[^]`;
}

function bracketed(text: TextReader): string {
  const start = text.at;
  const isNegated = text.take(/\[(\^?)/uy)![1] !== '';
  const found: string[] = [];
  while (found.length === 0 || text.next !== ']') {
    if (text.isOver) throw missingBracket(text, start);
    found.push(posix(text) ?? named(text) ?? range(text));
  }
  text.take(/\]/uy);
  const source = `(?:${found.join('|')})`;
  return isNegated ? not(source) : source;
}

function missingBracket({ whole }: TextReader, start: number): PatternError {
  return new PatternError('missing closing ]', whole.slice(start));
}

function posix(text: TextReader): string | undefined {
  const found = text.take(/\[:(\^?)([^]*?):\]/uy);
  if (found === undefined) return undefined;
  const [whole, sign, name = ''] = found;
  if (!Object.hasOwn(POSIX, name)) {
    throw new PatternError('invalid character class range', whole);
  }
  return sign === '' ? POSIX[name] : not(POSIX[name]!);
}

/** Reads a Perl or Unicode class, such as \d or \pL, or its negation. */
function named(text: TextReader): string | undefined {
  const letter = text.take(/\\([dswDSW])/uy)?.[1];
  if (letter !== undefined) {
    const source = PERL[letter.toLowerCase()]!;
    return letter in PERL ? source : not(source);
  }
  const found = text.take(/\\([pP])(?:\{(\^?)([^}]*)(?:\}|$)|([^{]))/uy);
  if (found === undefined) return undefined;
  const [whole, sign, opposite = '', long, short] = found;
  const isWhole = long === undefined || whole.endsWith('}');
  const source = isWhole ? unicode(long ?? short!) : undefined;
  if (source === undefined) {
    throw new PatternError('invalid character class range', whole);
  }
  return (sign === 'P') === (opposite === '') ? not(source) : source;
}

/** Translates the name of a Unicode general category or script. Returns
 *  undefined if the name is unknown. */
function unicode(name: string): string | undefined {
  if (!/^\w+$/.test(name)) return undefined;
  const isWide = /^(?:Any|Assigned|ASCII)$/.test(name);
  const ways = isWide ? [name] : [`gc=${name}`, `sc=${name}`];
  return ways.map((way) => `\\p{${way}}`).find((source) => {
    try {
      return new RegExp(source, 'u');
    } catch {
      return false;
    }
  });
}

function range(text: TextReader): string {
  const { at } = text;
  const low = character(text);
  if (text.take(/-(?=[^\]])/uy) === undefined) return one(low);
  const high = character(text);
  if (high < low) {
    throw new PatternError('invalid character class range', text.since(at));
  }
  return `[${one(low)}-${one(high)}]`;
}

function character(text: TextReader): number {
  if (text.next !== '\\') return text.take(/[^]/uy)![0].codePointAt(0)!;
  const { at } = text;
  const [, letter, octal, two, more, sign] = text.take(ESCAPE) ?? [];
  const code = letter !== undefined ? LETTERS[letter]!
    : octal !== undefined ? parseInt(octal, 8)
      : sign !== undefined ? sign.charCodeAt(0)
        : parseInt(two ?? more ?? '', 16);
  if (code <= CODE_MAX) return code;
  if (text.take(/\\$/uy) !== undefined) {
    throw new PatternError('trailing backslash at end of expression', '');
  }
  // Choose the text that the error quotes: all of an out-of-range code point,
  // or any other bad escape up to its first invalid character.
  if (more === undefined) text.take(/\\x\{?[\da-fA-F]*[^]?|\\[^]/uy);
  throw new PatternError('invalid escape sequence',
    text.since(at).replace(/^(\\x\{[\da-fA-F]+)\}$/, '$1'));
}
