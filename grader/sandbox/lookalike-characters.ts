// Explains syntax errors caused by lookalike characters: curly quotes and long
// dashes from word processors, chats and web pages, or fullwidth punctuation
// from some keyboards. TypeScript only reports "Invalid character" or an
// unterminated string.

import ts from 'typescript';

/** An error message about an invalid character, and the character's offset. */
export interface InvalidCharacter {
  readonly message: string;
  readonly start: number;
}

const INVALID = 1127;
const UNTERMINATED = 1002;

const PLAIN: readonly (readonly [signs: string, plain: string])[] = [
  ['‘’‚‛′´', '\''], ['“”„‟″«»', '"'],
  ['‐‑‒−', '-'], ['–—―', '- or --'], ['…', '...'],
  ['⇒→', '=>'], ['≤', '<='], ['≥', '>='], ['≠', '!=='], ['×', '*'],
  ['。', '.'], ['、', ','], ['\u037e', ';'],
];

/** Matches a typographic closing quote, but not an apostrophe within a word. */
const CLOSING = /[‘’′´“”″»](?![\p{L}\p{N}])/u;

/** Returns the first syntax error in a file that a lookalike character
 *  caused. */
export function misplacedIn(
  { text }: ts.SourceFile,
  errors: readonly ts.DiagnosticWithLocation[],
): InvalidCharacter | undefined {
  for (const { code, start } of errors) {
    if (code === INVALID) return { message: wordsFor(text, start), start };
    if (code !== UNTERMINATED) continue;
    // An unterminated string is reported at the end of its line.
    const from = text.lastIndexOf('\n', start - 1) + 1;
    const found = CLOSING.exec(text.slice(from, start));
    if (found !== null) {
      const at = from + found.index;
      return { message: wordsFor(text, at), start: at };
    }
  }
  return undefined;
}

function wordsFor(text: string, at: number): string {
  const sign = String.fromCodePoint(text.codePointAt(at)!);
  const name = codeName(sign);
  if (/[\p{Cf}\p{Cc}]/u.test(sign)) return invisibleWords(sign);
  const plain = plainFor(sign);
  return plain === undefined
    ? `${sign} stands here, ${name}, and means nothing in a program: delete it`
    : `${sign} stands here, ${name}, as word processors and chats write `
      + `${plain}: write ${plain} here and wherever else it stands`;
}

export function invisibleWords(sign: string): string {
  return `an invisible character stands here, ${codeName(sign)}: delete it`;
}

function codeName(sign: string): string {
  const code = sign.codePointAt(0)!.toString(16).toUpperCase();
  return `U+${code.padStart(4, '0')}`;
}

function plainFor(sign: string): string | undefined {
  const [, plain] = PLAIN.find(([signs]) => signs.includes(sign)) ?? [];
  // Map the fullwidth forms from East Asian keyboards to ASCII.
  return plain ?? (/[\uff01-\uff5e]/.test(sign)
    ? String.fromCharCode(sign.charCodeAt(0) - 0xfee0) : undefined);
}
