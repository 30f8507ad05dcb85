// Draws one cluster at a given hour. Each node is a row as wide as its CPU
// capacity, and each Pod is a box as wide as its CPU request.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import {
  box, CHANGED, EDGE, INK, moved, PAPER, path, SURFACE, TROUBLE, words,
} from '../../art/svg.ts';
import type { DayPod, Machine } from './hourly-placement.ts';

const WIDTH = 420;
/** The width reserved for a node's name, in pixels. */
const NAME = 62;
const ROW = 50;
const GAP = 10;
/** The height of the row for unscheduled Pods, above the nodes. */
const PIER = 46;
const BOX = 34;

function guestBox({ name, isNew, node }: DayPod, width: number): Html {
  const waits = node === undefined;
  return html`${box(2, 0, width - 4, BOX, {
    fill: isNew && !waits ? CHANGED : waits ? 'none' : PAPER, round: 6,
    stroke: waits ? TROUBLE : INK, ...(waits ? { dash: '5 4' } : {}),
  })}${words(width / 2, 22, name,
    `t14 mono mid${isNew ? ' bold' : ''}${waits ? ' trouble' : ''}`)}`;
}

function row(
  { name, cpus }: Machine, guests: readonly DayPod[], unit: number,
): Html {
  const width = cpus * unit;
  const there = guests.filter(({ node }) => node === name);
  let x = NAME;
  const boxes = there.map((guest) => {
    const at = x;
    x += guest.cpus * unit;
    const drawn = moved(at, 7, guestBox(guest, guest.cpus * unit));
    return guest.isNew ? html`<g class="goes">${drawn}</g>` : drawn;
  });
  const marks = Array.from({ length: there.length && cpus - 1 }, (_, index) => (
    `M${NAME + (index + 1) * unit} 4V${ROW - 4}`)).join('');
  return html`${words(0, 29, name, 't14 mono bold')}${
    box(NAME, 0.8, width, ROW - 4, { fill: SURFACE, stroke: EDGE, round: 3 })}${
    path(marks, { stroke: EDGE, width: 1, dash: '2 5' })}${
    box(NAME, ROW - 5, width, 4, { fill: INK })}${there.length === 0
    && words(NAME + width / 2, 28, 'empty', 't14 faint mid')}${boxes}`;
}

/** Draws the unscheduled Pods and, below them, each node with its Pods. */
export function sidePicture(
  machines: readonly Machine[], guests: readonly DayPod[],
): Html {
  const most = Math.max(...machines.map(({ cpus }) => cpus));
  const unit = (WIDTH - NAME - 2) / most;
  const height = PIER + machines.length * (ROW + GAP);
  const waiting = guests.filter(({ node }) => node === undefined);
  let x = NAME;
  const pier = waiting.map((guest) => {
    const at = x;
    x += guest.cpus * unit;
    return moved(at, 2, guestBox(guest, guest.cpus * unit));
  });
  return html`<svg class="art" viewBox="0 0 ${WIDTH} ${height}"
    aria-hidden="true">${waiting.length > 0
    && words(0, 24, 'waits', 't14 bold trouble')}${pier}${
    machines.map((machine, index) => moved(0, PIER + index * (ROW + GAP),
      row(machine, guests, unit)))}</svg>`;
}

/** Describes one cluster for screen readers. */
export function sideWords(
  machines: readonly Machine[], guests: readonly DayPod[],
): string {
  const namesOn = (node?: string): string => guests
    .filter((guest) => guest.node === node).map(({ name }) => name).join(', ');
  const waiting = namesOn();
  return [
    ...machines.map(({ name }) => `${name}: ${namesOn(name) || 'empty'}.`),
    ...(waiting === '' ? [] : [`${waiting} waits for a machine.`]),
  ].join(' ');
}
