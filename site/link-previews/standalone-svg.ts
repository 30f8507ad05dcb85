// Turns an illustration into a standalone SVG file that needs no stylesheet or
// fonts, by resolving CSS variables and converting text to outlines.
import { short } from '../art/svg.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { written } from './text-outlines.ts';
import type { Theme } from './theme.ts';

const WORDS
  = /<text x="([-\d.]+)" y="([-\d.]+)"(?: class="([^"]*)")?>([^<]*)<\/text>/g;
const SIGNS: Readonly<Record<string, string>> = {
  '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"',
};
/** For each value of `text-anchor`, the fraction of a line's width that lies to
 *  the left of the anchor point. */
const BEFORE: Readonly<Record<string, number>> = {
  start: 0, middle: 0.5, end: 1,
};

function outlined(markup: string, theme: Theme): string {
  return markup.replace(WORDS, (
    _, x: string, y: string, classes = '', escaped: string,
  ) => {
    if (escaped === '') return '';
    const { fill, anchor, ...type } = theme.lookOf(classes);
    const text = escaped.replace(/&\w+;/g, (sign) => SIGNS[sign] ?? sign);
    const { outline, width } = written(text, type);
    const left = short(Number(x) - width * BEFORE[anchor]!);
    return `<path transform="translate(${left} ${y})" fill="${fill}" d="${
      outline}"/>`;
  });
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Returns the illustration as a standalone SVG document. */
export function still(
  picture: Html, { width, height }: Size, theme: Theme,
): string {
  const drawn = theme.resolve(outlined(picture.text, theme));
  if (drawn.includes('<text')) throw new Error('a picture has nested words');
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${
    height}" viewBox="0 0 ${width} ${height}">${drawn}</svg>\n`;
}
