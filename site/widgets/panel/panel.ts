// Contract between <cw-panel> and the script of one kind of panel, and what
// such scripts share.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import { sentenceView } from '../figure/sentence.ts';

export interface Panel {
  /** Shows what the inputs say now. */
  changed(): void;
  /** Performs the deed that a button names in `data-does`. */
  pressed(deed: string): void;
}

/** Makes a panel of built markup, and of the data that came with it. */
export type Attach = (frame: HTMLElement, data: unknown) => Panel;

/** Sentence above a panel, with names between asterisks, and its reason. */
export interface Told {
  readonly says: string;
  readonly because: string;
}

export function storyView({ says, because }: Told): Html {
  return html`<p class="tells">${sentenceView(says)}</p><p class="why">${
    because}</p>`;
}

export function headView(told: Told): Html {
  return html`<div class="head"><div class="story" role="status">${
    storyView(told)}</div><p class="where"><span>simulated</span></p></div>`;
}

/** Puts markup into the first element that each selector finds. */
export function renew(
  frame: HTMLElement, parts: Readonly<Record<string, Html>>,
): void {
  for (const [selector, view] of Object.entries(parts)) {
    frame.querySelector(selector)!.innerHTML = view.text;
  }
}

/** Gives the place of the chosen radio button in the group of this name. */
export function chosen(frame: HTMLElement, name: string): number {
  return Number(frame.querySelector<HTMLInputElement>(
    `[name="${name}"]:checked`)!.value);
}
