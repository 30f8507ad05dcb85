// Frames one half of an experiment's picture. The halves stand side by side,
// and on a phone below each other.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { Markup } from '../../art/svg.ts';

export const PANE_WIDTH = 380;

/** `said` tells the same to who hears the page. */
export function pane(height: number, said: string, drawn: Markup): Html {
  return html`<div class="half"><svg class="art" viewBox="0 0 ${PANE_WIDTH} ${
    height}" aria-hidden="true">${drawn}</svg><p class="hidden">${
    said}</p></div>`;
}
