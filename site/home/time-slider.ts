// Draws the home page demo's time slider, with one segment per phase. Segment
// widths are fixed, whether a phase lasts seconds or minutes.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import type { Millis } from '../../engine/index.ts';
import { seconds } from '../ferry-shop/labels.ts';
import type { Phase } from './demo-phases.ts';
import { CHAPTERS } from './demo-captions.ts';

/** The maximum value of the range input. */
export const TRACK_MAX = 1_000;
/** How much of the slider's range (TRACK_MAX) is in use until the user switches
 *  a node off. The rest stands for what is yet to happen. */
const SO_FAR = 200;
/** The most phases shown at once, so that their labels fit. */
const STRETCHES_MAX = 4;

/** A phase with its position on the slider. */
export interface TrackSegment extends Phase {
  readonly left: number;
  readonly right: number;
}

/** Lays out the demo's phases on the time slider. `isOpen` is true until the
 *  user first switches a node off, and leaves most of the slider empty. */
export function partsOf(
  stretches: readonly Phase[], isOpen: boolean,
): readonly TrackSegment[] {
  const shown = stretches.slice(-STRETCHES_MAX);
  const widthOf = ({ chapter }: Phase): number => CHAPTERS[chapter].width;
  const sum = shown.reduce((all, each) => all + widthOf(each), 0);
  const scale = (isOpen ? SO_FAR : TRACK_MAX) / sum;
  let left = 0;
  return shown.map((each) => {
    const right = left + widthOf(each) * scale;
    const part = { ...each, left, right };
    left = right;
    return part;
  });
}

export function placeOf(parts: readonly TrackSegment[], t: Millis): number {
  const part = parts.findLast(({ from }) => from <= t) ?? parts[0]!;
  const { from, to, left, right } = part;
  const share = to > from ? (t - from) / (to - from) : 1;
  return left + (right - left) * Math.max(0, Math.min(1, share));
}

export function momentAt(
  parts: readonly TrackSegment[], value: number,
): Millis {
  const part = parts.find(({ right }) => value <= right) ?? parts.at(-1)!;
  const { from, to, left, right } = part;
  const share = Math.max(0, Math.min(1, (value - left) / (right - left)));
  return from + (to - from) * share;
}

function percent(value: number): string {
  return `${(value / TRACK_MAX * 100).toFixed(1)}%`;
}

function name(x: number, long: string, short: string, isNow = false): Html {
  const looks = isNow ? ' now' : '';
  return html`<text class="long${looks}" x="${percent(x)}" y="42">${long
  }</text><text class="short${looks}" x="${percent(x)}" y="42">${short}</text>`;
}

/** Describes the slider's position for screen readers. */
export function placeText(parts: readonly TrackSegment[], t: Millis): string {
  const part = parts.findLast(({ from }) => from <= t) ?? parts[0]!;
  const { chapter, from, to } = part;
  return `${CHAPTERS[chapter].name(seconds(to - from))}, ${
    seconds(t - from)} after its beginning`;
}

export function trackView(
  parts: readonly TrackSegment[], t: Millis, isOpen: boolean,
): Html {
  const now = placeOf(parts, t);
  const drawn = parts.map(({ chapter, from, to, left, right }) => {
    const { name: long, short } = CHAPTERS[chapter];
    const isNow = now >= left && (now < right || right === TRACK_MAX || isOpen);
    return html`<rect class="${chapter}${left > now && ' ahead'}" x="${
      percent(left)}" y="10" width="${percent(right - left - 3)}" height="12"
      />${name(left, long(seconds(to - from)), short, isNow)}`;
  });
  return html`${drawn}${isOpen && html`<rect class="unseen ahead" x="${
    percent(SO_FAR)}" y="10" width="${percent(TRACK_MAX - SO_FAR)}" height="12"
    />${name(SO_FAR + 10, 'what comes next is up to you', 'up to you')}`}`;
}
