// Renders the scheduler comparison: a caption, two clusters side by side and a
// shared slider. The build renders the initial state, and element.ts updates it
// in the browser.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import { sentenceView } from '../figure/caption-view.ts';
import { trackView } from '../figure/slider-track.ts';
import type { Day } from './hourly-placement.ts';
import { sidePicture, sideWords } from './picture.ts';
import { clockOf, costOf, cpusText, STRATEGIES, tellingOf }
  from './captions.ts';

const RULES = [
  'the emptiest machine gets the next Pod',
  'the fullest machine gets the next Pod',
] as const;

/** The time slider's segments, each as the hour at which it ends and its
 *  label. */
const PARTS: readonly (readonly [number, string])[] = [
  [12, 'morning'], [18, 'afternoon'], [24, 'evening'],
];

function partOf(hour: number): string {
  return PARTS.find(([end]) => hour < end)?.[1] ?? 'night';
}

export function storyView(day: Day, step: number): Html {
  const { says, because } = tellingOf(day, step);
  return html`<p class="tells">${sentenceView(says)}</p><p class="why">${
    because}</p>`;
}

export function sidesView({ machines, hours }: Day, step: number): Html {
  const { sides } = hours[step]!;
  return html`${sides.map((guests, side) => {
    const { largest, together } = costOf(machines, guests);
    const pods = together === 1 ? '1 Pod' : `${together} Pods`;
    return html`<div class="side"><p class="rule"><b>${STRATEGIES[side]}</b>: ${
      RULES[side]}</p>${sidePicture(machines, guests)}<p class="hidden">${
      sideWords(machines, guests)}</p><p class="cost">Room for a Pod of <b>${
      cpusText(largest)}</b>. One dead machine takes up to <b>${pods}</b> with
      it.</p></div>`;
  })}`;
}

export function dayTrack({ hours }: Day, step: number): Html {
  const parts = hours.map(({ hour }) => partOf(hour));
  const stretches = parts.flatMap((part, index) => (
    part === parts[index - 1] ? [] : [[index, part] as const]));
  return trackView({ stretches, steps: hours }, step);
}

function button(looks: string, name: string, d: string): Html {
  return html`<button class="button ${looks}" type="button" disabled
    aria-label="${name}"><svg viewBox="0 0 14 14" aria-hidden="true"><path
    d="${d}"/></svg></button>`;
}

export function dayFrame(day: Day, step: number): Html {
  const clock = clockOf(day.hours[step]!.hour);
  return html`<div class="head"><div class="story">${storyView(day, step)}</div>
    <p class="where"><b class="clock">${clock}</b><span>simulated</span></p>
    </div>
    <div class="view sides">${sidesView(day, step)}</div>
    <div class="controls"><div class="buttons">${
    button('back', 'Hour back', 'M2 1V13M12 1L4 7L12 13Z')}
    <button class="button play" type="button" disabled>Play</button>${
    button('forward', 'Hour forward', 'M12 1V13M2 1L10 7L2 13Z')}</div>
    <div class="scrubber"><svg width="100%" height="48" aria-hidden="true">${
    dayTrack(day, step)}</svg><input type="range" min="0" max="${
    day.hours.length - 1}" value="${step}" disabled aria-label="Time of day"
    aria-valuetext="${clock}"></div></div>
    <p class="hidden says" role="status"></p>`;
}
