// Writes the sentence above a picture, in the author's voice.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { Step } from './figure.ts';

/** Makes names bold, which stand between asterisks. */
export function sentenceView(text: string): Html {
  return html`${text.split('*').map((part, index) => (
    index % 2 === 1 ? html`<b>${part}</b>` : part))}`;
}

/** Tells how a learner's run first went another way than it should: by a step,
 *  or by one that never came. */
export type Wrong = 'step' | 'missing';

export function toldView(
  { says, because = '' }: Step, wrong?: Wrong,
): Html {
  const mark = (text: string): Html => html`<span class="first-wrong">${
    text}</span>`;
  return html`<p class="tells">${wrong === 'step' && html`${
    mark('First wrong step:')} `}${sentenceView(says)}${wrong === 'missing'
    && html` ${mark('Here a step is missing.')}`}</p><p class="why">${
    because}</p>`;
}
