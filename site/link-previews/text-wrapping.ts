// Wraps text into lines of similar length, using the largest font size that
// fits a given box.
import { widthOf, written } from './text-outlines.ts';
import type { FontStyle } from './text-outlines.ts';

export interface TextBox {
  readonly width: number;
  readonly height: number;
}

/** The line height as a multiple of the font size. */
const LEADING = 1.08;

export interface Wrapped extends FontStyle {
  readonly lines: readonly string[];
  readonly leading: number;
}

/** Wraps words greedily. Returns undefined if one word is wider than
 *  `width`. */
function broken(
  words: readonly string[], type: FontStyle, width: number,
): readonly string[] | undefined {
  const space = widthOf(' ', type);
  const lines: string[] = [];
  let used = Infinity;
  for (const word of words) {
    const own = widthOf(word, type);
    if (own > width) return undefined;
    if (used + space + own <= width) {
      used += space + own;
      lines.push(`${lines.pop()} ${word}`);
    } else {
      used = own;
      lines.push(word);
    }
  }
  return lines;
}

/** Wraps text as narrowly as possible without adding a line. This avoids a lone
 *  word on the last line. */
function balanced(
  words: readonly string[], type: FontStyle, width: number,
): readonly string[] | undefined {
  let best = broken(words, type, width);
  for (let tried = width - 20; best !== undefined; tried -= 20) {
    const next = broken(words, type, tried);
    if (next === undefined || next.length > best.length) break;
    best = next;
  }
  return best;
}

/** Wraps text using the first font size in `sizes` at which it fits. If no size
 *  fits, uses the last size and truncates the text. */
export function wrapped(
  text: string, place: TextBox, type: Omit<FontStyle, 'size'>,
  sizes: readonly number[], leading = LEADING,
): Wrapped {
  const words = text.split(/\s+/);
  for (const size of sizes) {
    const lines = balanced(words, { ...type, size }, place.width);
    const height = (lines?.length ?? Infinity) * size * leading;
    if (lines !== undefined && height <= place.height) {
      return { ...type, size, lines, leading };
    }
  }
  const last = { ...type, size: sizes.at(-1)! };
  return { ...last, lines: cut(text, place, last, leading), leading };
}

function cut(
  text: string, { width, height }: TextBox, type: FontStyle, leading: number,
): readonly string[] {
  const linesMax = Math.max(1, Math.floor(height / (type.size * leading)));
  // Words that are longer than a line are broken anywhere.
  const pieces = text.split(/\s+/)
    .flatMap((word) => piecesOf(word, type, width));
  const lines = broken(pieces, type, width) ?? [];
  if (lines.length <= linesMax) return lines;
  let last = lines[linesMax - 1]!;
  while (written(`${last}…`, type).width > width) last = last.slice(0, -1);
  return [...lines.slice(0, linesMax - 1), `${last}…`];
}

function piecesOf(
  word: string, type: FontStyle, width: number,
): readonly string[] {
  const pieces = [''];
  for (const letter of word) {
    const longer = pieces.at(-1)! + letter;
    if (widthOf(longer, type) <= width) pieces[pieces.length - 1] = longer;
    else pieces.push(letter);
  }
  return pieces;
}
