// Draws requests as passengers of the ferry shop, one figure per request. A
// queue shows at most eight figures; longer queues need a numeric label.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import { box, INK, OK, PAPER, short, SURFACE, TROUBLE } from './svg.ts';

export type RequestStatus = 'waits' | 'served' | 'in-vain';

export interface Passenger {
  /** A number that selects the passenger's height, hat and luggage, so that the
   *  same passenger looks the same in every drawing. */
  readonly who: number;
  readonly fate?: RequestStatus;
  readonly scale?: number;
}

const BODY = 'M-4.8 -16C-4.8 -18.4 -3.4 -19 -2 -19H2C3.4 -19 4.8 -18.4 4.8 -16'
  + 'V-9L5.6 0H2.2L0 -7.4L-2.2 0H-5.6L-4.8 -9Z';
const HAT = 'M-5.5 -25.2H5.5L3 -26.6C2.6 -29.5 -2.6 -29.5 -3 -26.6Z';

/** Draws a passenger, 27 pixels high, standing at (x, y). */
export function passenger(
  x: number, y: number, { who, fate = 'waits', scale = 1 }: Passenger,
): Html {
  const paint = fate === 'in-vain'
    ? html` fill="${SURFACE}" stroke="${TROUBLE}" stroke-width="1.4"`
    : html` fill="${INK}" stroke="${SURFACE}" stroke-width="1.2"${
      ''} paint-order="stroke"`;
  const isChild = who % 7 === 4;
  const size = short((isChild ? 0.72 : 1) * scale * 100) / 100;
  return html`<g transform="translate(${short(x)} ${short(y)}) scale(${size})"
    ><g${paint}><circle cy="-23.6" r="3.7"/><path d="${BODY}"/>${
    who % 4 === 1 && html`<path d="M-12 -7.5h6.5v7.5h-6.5z"/>`}${
    who % 4 === 3 && html`<path d="${HAT}"/>`}</g>${fate === 'served'
    && box(5.6, -17, 7.4, 5, { fill: PAPER, stroke: OK })}</g>`;
}

export interface Queue {
  readonly length: number;
  readonly fate?: RequestStatus;
  readonly scale?: number;
  /** The `who` number, which selects the appearance, of the passenger at the
   *  front of the queue. The others count up from it. */
  readonly first?: number;
  /** The distance between passengers in pixels, at scale 1. */
  readonly gap?: number;
}

export const QUEUE_MAX = 8;

/** Draws requests as a queue of passengers that starts at (x, y) and extends to
 *  the left. */
export function queue(
  x: number, y: number,
  { length, fate = 'waits', scale = 1, first = 0, gap = 16 }: Queue,
): readonly Html[] {
  return Array.from({ length: Math.min(length, QUEUE_MAX) }, (_, index) => (
    passenger(x - index * gap * scale, y, {
      who: first + index, fate, scale,
    })));
}
