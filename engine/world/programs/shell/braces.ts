// Bash brace expansion, which turns n{1..3} or {a,b}.txt into several words.
// Upstream: bash, braces.c. Unlike in bash, both braces must be in the same
// unquoted literal.

import type { Word } from './tree.ts';

const RANGE = /^(-?\d+|[a-zA-Z])\.\.(-?\d+|[a-zA-Z])(?:\.\.(-?\d+))?$/;
/** The largest range to expand. A longer one is left as is. */
const WORDS_MAX = 100_000;

/** Expands the first brace expression in a word, then recurses on each
 *  result. */
export function withoutBraces(word: Word): readonly Word[] {
  for (const [at, part] of word.entries()) {
    if (part.kind !== 'text' || part.quoted) continue;
    const found = firstBraces(part.text);
    if (found === undefined) continue;
    const [before, texts, after] = found;
    return texts.flatMap((text) => withoutBraces([
      ...word.slice(0, at), { ...part, text: before + text + after },
      ...word.slice(at + 1),
    ]));
  }
  return [word];
}

function firstBraces(
  text: string,
): readonly [string, readonly string[], string] | undefined {
  for (let at = text.indexOf('{'); at >= 0; at = text.indexOf('{', at + 1)) {
    let depth = 0;
    const commas = [at];
    for (let i = at; i < text.length; i += 1) {
      if (text[i] === '{') depth += 1;
      else if (text[i] === '}') depth -= 1;
      else if (text[i] === ',' && depth === 1) commas.push(i);
      if (depth > 0) continue;
      const texts = commas.length > 1
        ? commas.map((comma, n) => text.slice(comma + 1, commas[n + 1] ?? i))
        : range(text.slice(at + 1, i));
      if (texts === undefined) break;
      return [text.slice(0, at), texts, text.slice(i + 1)];
    }
  }
  return undefined;
}

/** Expands a range such as 1..3, 01..10 or a..e. Returns undefined for anything
 *  else. */
function range(text: string): readonly string[] | undefined {
  const [, from = '', to = '', by = '1'] = RANGE.exec(text) ?? [];
  const isLetters = /^[a-zA-Z]$/.test(from);
  if (from === '' || isLetters !== /^[a-zA-Z]$/.test(to)) return undefined;
  const [first, last] = [from, to].map((end) =>
    (isLetters ? end.charCodeAt(0) : Number(end))) as [number, number];
  const step = Math.abs(Number(by)) || 1;
  const count = Math.floor(Math.abs(last - first) / step) + 1;
  if (count > WORDS_MAX) return undefined;
  const width = [from, to].some((end) => /^-?0\d/.test(end))
    ? Math.max(from.length, to.length) : 0;
  return Array.from({ length: count }, (_, i) => {
    const value = first + (last < first ? -i : i) * step;
    return isLetters ? String.fromCharCode(value)
      : String(value).padStart(width, '0');
  });
}
