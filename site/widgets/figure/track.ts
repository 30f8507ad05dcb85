// Draws the bar on which a reader drags the handle of time. It names the
// stretches of the story, each as wide as it has steps, and fills those that
// are over.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { FigureData } from './figure.ts';

/** Share of the track that each letter of a name needs. */
const LETTER = 0.017;

/** Parts of a figure that its handle needs. */
interface Track extends Pick<FigureData, 'stretches'> {
  readonly steps: readonly unknown[];
}

function percent(share: number): string {
  return `${(share * 100).toFixed(2)}%`;
}

/** `wrong`: the step of a learner's first mistake. */
export function trackView(
  { stretches, steps }: Track, step: number, wrong?: number,
): Html {
  const last = Math.max(1, steps.length - 1);
  // Stretches begin half way from the step before, so that the handle of their
  // first step lies inside.
  const edge = (at: number): number => (at === 0 ? 0
    : Math.min(1, (at - 0.5) / last));
  const now = stretches.findLastIndex(([from]) => step >= from);
  const [nowFrom = 0, nowName = ''] = stretches[now] ?? [];
  // Names may be wider than their stretch. That of the present one is seen all
  // the same: it ends at the track's end, and hides those it would lie on.
  const nowLeft = Math.max(0, Math.min(
    edge(nowFrom), 1 - nowName.length * LETTER,
  ));
  const nowRight = nowLeft + nowName.length * LETTER;
  const parts = stretches.map(([from, name], index) => {
    const left = edge(from);
    const right = index === stretches.length - 1 ? 1
      : edge(stretches[index + 1]![0]);
    const isNow = index === now;
    const ends = left + name.length * LETTER;
    const isNamed = isNow
      || (ends < right && (ends < nowLeft || left >= nowRight));
    const [start, end] = [left + 0.003, Math.max(left + 0.007, right - 0.003)];
    const over = Math.min(end, step / last) - start;
    return html`<rect class="ahead" x="${percent(start)}" width="${
      percent(end - start)}" y="10" height="12"/>${over > 0 && html`<rect
      class="over" x="${percent(start)}" width="${percent(over)}" y="10"
      height="12"/>`}${isNamed && html`<text
      class="${isNow ? 'now' : ''}" x="${
      percent(isNow ? nowLeft : start)}" y="42">${
      name}</text>`}`;
  });
  return html`${parts}${wrong !== undefined && html`<rect class="wrong" x="${
    percent(wrong / last)}" width="4" y="6" height="20"/>`}`;
}
