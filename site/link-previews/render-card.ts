// Renders link preview cards as SVG. Chat apps show them next to a link, at
// about a third of their full size.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { box, INK, moved, path, YOURS } from '../art/svg.ts';
import { written } from './text-outlines.ts';
import type { FontStyle } from './text-outlines.ts';
import { onTheQuay } from './draw-scene.ts';
import type { Scene } from './draw-scene.ts';
import { still } from './standalone-svg.ts';
import { Theme } from './theme.ts';
import { wrapped } from './text-wrapping.ts';
import type { Wrapped } from './text-wrapping.ts';

export const CARD = { width: 1200, height: 630 } as const;

export interface Card {
  readonly title: string;
  /** A subtitle, such as a lesson's question or a request for help. */
  readonly below?: string;
  /** True if the subtitle (`below`) is written as if the learner were saying
   *  it. */
  readonly isYours?: boolean;
  /** The type of page, shown in the top right corner. */
  readonly aside: string;
  readonly scene: Scene;
}

const LEFT = 56;
const WIDTH = CARD.width - 2 * LEFT;
/** The top and bottom y coordinates of the area for a link preview card's title
 *  and subtitle. */
const TOP = 100;
const BOTTOM = 300;

function line(
  x: number, y: number, text: string, type: FontStyle, fill = INK,
): Html {
  const { outline } = written(text, type);
  return html`<path transform="translate(${x} ${y})" fill="${fill}" d="${
    outline}"/>`;
}

function block(top: number, text: Wrapped, fill: string): Html {
  const { lines, size, leading } = text;
  return html`${lines.map((each, index) => line(
    LEFT, top + size * (0.8 + index * leading), each, text, fill))}`;
}

function heightOf({ lines, size, leading }: Wrapped): number {
  return lines.length * size * leading;
}

function head(aside: string): Html {
  const type: FontStyle = { size: 27 };
  const { width, outline } = written(aside, type);
  return html`${moved(LEFT, 42, [
    path('M2 5h11M6 11h14M2 17h8', { stroke: INK, width: 2.5 }),
    path('M10.5 1v20', { stroke: YOURS, width: 2.5 }),
  ], 1.45)}${line(LEFT + 42, 68, 'Clusterwright', {
    size: 29, weight: 600, spacing: -0.01,
  })}<path transform="translate(${CARD.width - LEFT - width} 68)" fill="${
    'var(--ink2)'}" d="${outline}"/>`;
}

/** Replaces straight apostrophes with typographic ones. */
function printed(text: string): string {
  return text.replace(/\b'\b/g, '’');
}

/** Renders the title and subtitle in the largest font sizes that fit. */
export function wordsOf({ title, below, isYours }: Card): Html {
  const height = BOTTOM - TOP;
  const second = below === undefined ? undefined : isYours
    ? wrapped(below, { width: WIDTH, height: 66 }, {
      weight: 600, spacing: -0.025,
    }, [56, 44, 34])
    : wrapped(printed(below), { width: WIDTH, height: 92 }, {
      family: 'serif',
    }, [36, 33, 30], 1.3);
  const taken = second === undefined ? 0 : heightOf(second) + 10;
  const first = wrapped(printed(title), {
    width: WIDTH, height: height - taken,
  }, { weight: 600, spacing: -0.028 }, [72, 66, 60, 54, 48, 42, 36]);
  const top = TOP + (height - taken - heightOf(first)) * 0.35;
  return html`${block(top, first, INK)}${second
    && block(top + heightOf(first) + 10, second, isYours
      ? YOURS : 'var(--ink2)')}`;
}

const theme = new Theme();

/** Renders a card as a standalone SVG document. */
export function cardSvg(card: Card): string {
  return still(html`${box(0, 0, CARD.width, CARD.height, {
    fill: 'var(--bg)',
  })}${head(card.aside)}${wordsOf(card)}${onTheQuay(card.scene)}`, CARD, theme);
}
