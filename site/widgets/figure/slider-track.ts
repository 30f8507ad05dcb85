// Draws the track of a figure's slider. The width of each labeled segment is
// proportional to its number of steps. The track is filled up to the current
// step.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { FigureData } from './figure-data.ts';

/** The width of one label character, as a fraction of the track's width. */
const LETTER = 0.017;

/** The figure data that the slider needs. */
interface Track extends Pick<FigureData, 'stretches'> {
  readonly steps: readonly unknown[];
}

function percent(share: number): string {
  return `${(share * 100).toFixed(2)}%`;
}

/** Draws the track. `wrong` is the step of the learner's first mistake, if
 *  any. */
export function trackView(
  { stretches, steps }: Track, step: number, wrong?: number,
): Html {
  const last = Math.max(1, steps.length - 1);
  // Start a segment half a step early, so that the slider's thumb is inside the
  // segment at the segment's first step.
  const edge = (at: number): number => (at === 0 ? 0
    : Math.min(1, (at - 0.5) / last));
  const now = stretches.findLastIndex(([from]) => step >= from);
  const [nowFrom = 0, nowName = ''] = stretches[now] ?? [];
  // A label may be wider than its segment. The current segment's label is
  // always shown. It is shifted to stay on the track, and any labels that it
  // overlaps are hidden.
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
