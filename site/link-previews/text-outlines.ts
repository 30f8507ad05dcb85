// Converts text to SVG glyph outlines in the site's fonts, so that generated
// images look the same whichever fonts are installed.
import { readFileSync } from 'node:fs';
import { create } from 'fontkit';
import type { Font } from 'fontkit';
import type { Family } from './theme.ts';

/** For each font family, a function that returns the font file for a Unicode
 *  subset. Subsets are tried in the order of ALPHABETS and loaded only when
 *  needed. */
const FILES: Readonly<Record<Family, (alphabet: string) => string>> = {
  sans: (alphabet) => '@fontsource-variable/ibm-plex-sans/files/'
    + `ibm-plex-sans-${alphabet}-wght-normal.woff2`,
  serif: (alphabet) => '@fontsource-variable/literata/files/'
    + `literata-${alphabet}-wght-normal.woff2`,
  mono: (alphabet) => '@fontsource/ibm-plex-mono/files/'
    + `ibm-plex-mono-${alphabet}-400-normal.woff2`,
};
const ALPHABETS = ['latin', 'latin-ext', 'greek', 'cyrillic'];

export interface FontStyle {
  readonly size: number;
  readonly weight?: number;
  readonly family?: Family;
  /** The letter spacing in em. */
  readonly spacing?: number;
}

const fonts = new Map<string, Font>();

function fontOf(family: Family, alphabet: string, weight: number): Font {
  const name = FILES[family](alphabet);
  const key = `${name} ${weight}`;
  let font = fonts.get(key);
  if (font === undefined) {
    const read = create(readFileSync(`node_modules/${name}`)) as Font;
    font = read.variationAxes.wght === undefined
      ? read : read.getVariation({ wght: weight });
    fonts.set(key, font);
  }
  return font;
}

/** Splits text into runs that each use one font. Characters that no font
 *  covers, such as emoji, are dropped. */
function parts(
  text: string, { family = 'sans', weight = 400 }: FontStyle,
): (readonly [Font, string])[] {
  const found: [Font, string][] = [];
  for (const letter of text) {
    const alphabet = ALPHABETS.find((each) => fontOf(family, each, weight)
      .hasGlyphForCodePoint(letter.codePointAt(0)!));
    if (alphabet === undefined) continue;
    const font = fontOf(family, alphabet, weight);
    const last = found.at(-1);
    if (last?.[0] === font) last[1] += letter;
    else found.push([font, letter]);
  }
  return found;
}

/** A cache of each word's width in em and its glyph count. */
const measured = new Map<string, readonly [em: number, letters: number]>();

function measure(word: string, type: FontStyle): readonly [number, number] {
  const runs = parts(word, type)
    .map(([font, part]) => [font.unitsPerEm, font.layout(part)] as const);
  return [
    runs.reduce((em, [units, run]) => em + run.advanceWidth / units, 0),
    runs.reduce((count, [, { glyphs }]) => count + glyphs.length, 0),
  ];
}

/** Returns a word's width in pixels. Measurements are cached, because line
 *  wrapping asks for the same words repeatedly. */
export function widthOf(word: string, type: FontStyle): number {
  const { size, spacing = 0, weight, family } = type;
  const key = `${family} ${weight} ${word}`;
  const [em, letters] = measured.get(key) ?? measure(word, type);
  measured.set(key, [em, letters]);
  return size * (em + letters * spacing);
}

export interface OutlinedText {
  /** The glyph outlines as SVG path data, starting at (0, 0). */
  readonly outline: string;
  readonly width: number;
}

/** A cache of outlined text, because many cards share the same lines. */
const known = new Map<string, OutlinedText>();

export function written(text: string, type: FontStyle): OutlinedText {
  const { size, weight, family, spacing } = type;
  const key = JSON.stringify([text, size, weight, family, spacing]);
  const found = known.get(key) ?? outlined(text, type);
  known.set(key, found);
  return found;
}

function outlined(text: string, type: FontStyle): OutlinedText {
  const { size, spacing = 0 } = type;
  let outline = '';
  let x = 0;
  for (const [font, part] of parts(text, type)) {
    const scale = size / font.unitsPerEm;
    const { glyphs, positions } = font.layout(part);
    for (const [index, { path }] of glyphs.entries()) {
      const { xAdvance, xOffset, yOffset } = positions[index]!;
      outline += path.scale(scale, -scale)
        .translate(x + xOffset * scale, -yOffset * scale).toSVG();
      x += xAdvance * scale + spacing * size;
    }
  }
  return { outline, width: x - spacing * size };
}
