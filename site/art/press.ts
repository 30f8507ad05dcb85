// Buttons in pictures. They have a thick lower edge, and nothing else has one.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { box, INK, moved, PAPER, words, YOURS } from './svg.ts';
import type { Markup } from './svg.ts';

export interface Press {
  /** 'node/node-2' */
  readonly object: string;
  /** Words for who hears the page: 'web-x2x running'. */
  readonly name: string;
}

/** Makes a part of a picture a button. */
export function pressable({ object, name }: Press, what: Markup): Html {
  return html`<g class="press" role="button" tabindex="0" data-object="${
    object}" aria-label="${name}">${what}</g>`;
}

export interface Plate extends Press {
  readonly text: string;
  readonly width: number;
  readonly isYours?: boolean;
  /** Set while its choices are open. */
  readonly isOpen?: boolean;
  readonly isMono?: boolean;
}

/** Draws a name on a plate, 28 high; (x, y) is its upper left corner. */
export function plate(x: number, y: number, shown: Plate): Html {
  const { text, width, isYours = false, isOpen = false, isMono } = shown;
  const colour = isYours ? YOURS : INK;
  const looks = `t13 bold mid${isMono ? ' mono' : ''}${
    isOpen ? ' on' : isYours ? ' yours' : ''}`;
  return pressable(shown, moved(x, y, [
    box(0, 2, width, 30, { fill: colour, round: 5 }),
    box(0, 0, width, 28, {
      fill: isOpen ? INK : PAPER, stroke: colour, width: 1.7, round: 5,
    }),
    words(width / 2, 19, text, looks),
  ]));
}
