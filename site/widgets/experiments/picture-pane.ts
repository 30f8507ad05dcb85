// The frame for one half of an experiment's picture. The halves are side by
// side, or stacked on phones.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { Markup } from '../../art/svg.ts';

export const PANE_WIDTH = 380;

/** Wraps a drawing in an SVG element. `said` describes it for screen
 *  readers. */
export function pane(height: number, said: string, drawn: Markup): Html {
  return html`<div class="half"><svg class="art" viewBox="0 0 ${PANE_WIDTH} ${
    height}" aria-hidden="true">${drawn}</svg><p class="hidden">${
    said}</p></div>`;
}
