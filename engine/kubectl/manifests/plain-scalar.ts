// Resolves an unquoted YAML scalar to a boolean, null, number or string.
// Upstream: go.yaml.in/yaml/v2 resolve.go, which kubectl uses to read files.
// That library mixes YAML 1.1 and 1.2: `yes` is true, and 0644 and 0o17 are
// both octal, but 12:30 and dates are strings. This file does the same, except
// that all numbers are doubles.

const MEANINGS: readonly (readonly [boolean | null, readonly string[]])[] = [
  [true, ['y', 'yes', 'on', 'true']],
  [false, ['n', 'no', 'off', 'false']],
  [null, ['null']],
];

/** YAML's keywords, in each allowed spelling, such as yes, Yes and YES. */
const WORDS = new Map<string, boolean | null>([['', null], ['~', null]]);
for (const [value, words] of MEANINGS) {
  for (const word of words) {
    WORDS.set(word, value);
    WORDS.set(word.toUpperCase(), value);
    WORDS.set(`${word[0]!.toUpperCase()}${word.slice(1)}`, value);
  }
}

const INFINITY = /^([-+]?)\.(inf|Inf|INF)$/;
const NOT_A_NUMBER = /^\.(nan|NaN|NAN)$/;
const WHOLE = /^([-+]?)(?:0[xX]([\da-fA-F]+)|0[bB]([01]+)|0[oO]?([0-7]+))$/;
const FLOAT = /^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/;

export function plainValue(text: string): unknown {
  const word = WORDS.get(text);
  if (word !== undefined) return word;
  if (!/^[-+.\d]/.test(text)) return text;
  const sign = INFINITY.exec(text)?.[1];
  if (sign !== undefined) return sign === '-' ? -Infinity : Infinity;
  if (NOT_A_NUMBER.test(text)) return NaN;
  // Underscores may separate digits, unless the number starts with a dot.
  const digits = text.startsWith('.') ? text : text.replaceAll('_', '');
  const value = wholeIn(digits)
    ?? (FLOAT.test(digits) ? Number(digits) : undefined);
  return value === undefined || !Number.isFinite(value) ? text : value;
}

/** Parses a hexadecimal, binary or octal integer, such as 0x1f, 0b101 or 0644.
 *  Returns undefined for anything else. */
function wholeIn(text: string): number | undefined {
  const found = WHOLE.exec(text);
  if (found === null) return undefined;
  const [, sign, hexadecimal, binary, octal] = found;
  const value = hexadecimal !== undefined ? Number(`0x${hexadecimal}`)
    : binary !== undefined ? Number(`0b${binary}`) : Number(`0o${octal}`);
  return sign === '-' ? -value : value;
}
