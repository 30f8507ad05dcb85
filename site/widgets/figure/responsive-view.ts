// Renders one step of a figure in three forms: wide, narrow (the page shows one
// of the two) and as text for screen readers.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { FigureData } from './figure-data.ts';
import { listView } from './alt-text.ts';
import { sceneAt } from './state-at-step.ts';
import { figureView } from './view.ts';

export function pictureView(
  data: FigureData, step: number, now?: number,
): Html {
  const scene = sceneAt(data, step, now);
  if (scene === undefined) return html`<p class="nothing">Nothing happens.</p>`;
  return html`${figureView(scene)}${figureView(scene, true)}${listView(scene)}`;
}
