// Renders the home page demo's controls: a power switch for each node, and the
// playback buttons. The controls stay disabled until load-demo.ts has added its
// event listeners.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { machineName } from '../ferry-shop/labels.ts';
import type { Machine } from '../ferry-shop/shop-state.ts';
import { TRACK_MAX } from './time-slider.ts';

const PLAY = 'M2 1v10l9 -5z';
const PAUSE = 'M2 1h3v10H2zM7 1h3v10H7z';

/** Returns a switch's accessible name, which starts with its visible label. */
export function switchName(machine: Machine, hasNames: boolean): string {
  const name = machineName(machine, hasNames);
  return machine.darkFor === undefined ? `Cut the power: ${name}`
    : `Power on: ${name}`;
}

export function switchWords({ darkFor }: Machine): string {
  return darkFor === undefined ? 'Cut the power' : 'Power on';
}

const LEVER = html`<svg viewBox="0 0 32 20" aria-hidden="true"><rect x="1"
  y="1" width="30" height="18" rx="9"/><circle cx="22" cy="10" r="5.5"/></svg>`;

export function switches(machines: readonly Machine[]): Html {
  return html`${machines.map((machine) => html`<button class="switch"
    type="button" disabled data-node="${machine.node}"
    aria-label="${switchName(machine, false)}">${LEVER}<span>${
    switchWords(machine)}</span></button>`)}`;
}

export function playSign(isPlaying: boolean): Html {
  return html`<svg viewBox="0 0 12 12" aria-hidden="true"><path d="${
    isPlaying ? PAUSE : PLAY}"/></svg><span>${
    isPlaying ? 'Pause' : 'Play'}</span>`;
}

function step(name: string, key: string, d: string): Html {
  return html`<button class="button ${key}" type="button" disabled
    aria-label="${name}"><svg viewBox="0 0 14 14" aria-hidden="true"><path
    d="${d}"/></svg></button>`;
}

/** Renders the playback controls. `track` is the slider's background, and
 *  `value` its position. */
export function controls(track: Html, value: number): Html {
  return html`<div class="controls"><div class="buttons">${
    step('Back', 'back', 'M1 1h2.4v12H1zM13 1L4.6 7L13 13z')}<button
    class="button play" type="button" disabled>${playSign(false)}</button>${
    step('Forward', 'forward', 'M13 1h-2.4v12H13zM1 1L9.4 7L1 13z')}</div><div
    class="scrubber"><svg width="100%" height="48" aria-hidden="true">${track
    }</svg><input type="range" min="0" max="${TRACK_MAX}" step="5" value="${
    value}" disabled aria-label="Time" aria-valuetext="all is well"></div><div
    class="views"><button class="quiet names" type="button" disabled
    aria-pressed="false"><span class="long">Show </span>Kubernetes’
    names</button></div></div>`;
}
