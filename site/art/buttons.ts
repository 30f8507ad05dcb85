// Buttons inside SVG illustrations. A thick bottom edge marks a shape as a
// button, so other shapes must not have one.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { box, INK, moved, PAPER, words, YOURS } from './svg.ts';
import type { Markup } from './svg.ts';

export interface ButtonTarget {
  /** The object that the button refers to, such as 'node/node-2'. */
  readonly object: string;
  /** The label for screen readers, such as 'web-x2x running'. */
  readonly name: string;
}

/** Wraps SVG markup in a focusable group with the button role. */
export function pressable({ object, name }: ButtonTarget, what: Markup): Html {
  return html`<g class="press" role="button" tabindex="0" data-object="${
    object}" aria-label="${name}">${what}</g>`;
}

export interface Plate extends ButtonTarget {
  readonly text: string;
  readonly width: number;
  readonly isYours?: boolean;
  /** Set while the button's menu is open. */
  readonly isOpen?: boolean;
  readonly isMono?: boolean;
}

/** Draws a nameplate button, 28 pixels high, with its top left corner at (x,
 *  y). */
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
