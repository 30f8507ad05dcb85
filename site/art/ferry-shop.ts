// SVG drawings of the course's example application, a ferry ticket shop. Nodes
// are houses on a quay, Pods are ticket booths, and a ferry named Replica waits
// for the passengers.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import {
  box, disc, EDGE, INK, moved, OK, ON_UNLIT, path, SURFACE, UNLIT, words,
  YOURS,
} from './svg.ts';

/** The state of a Pod that is drawn as a ticket booth. 'opens' means that its
 *  containers are starting, and 'dark' that its node is powered off. */
export type BoothState = 'todo' | 'opens' | 'open' | 'dark';

export interface Booth {
  /** The letter that identifies the Pod in the drawing, such as 'A'. */
  readonly name: string;
  readonly state: BoothState;
  readonly scale?: number;
  /** Set if the learner's component started this Pod. */
  readonly isYours?: boolean;
}

const WIDTH = 116;
const TICKET = 'M-15 -9H15V-3.5a3.5 3.5 0 0 0 0 7V9H-15V3.5a3.5 3.5 0 0 0 '
  + '0 -7Z';

function awning(width: number): Html {
  const count = Math.round(width / 13);
  const each = width / count;
  const strips = Array.from({ length: count }, (_, index) => (
    path(`M${index * each} 0h${each}v10a${each / 2} ${each / 2} 0 0 1 ${
      -each} 0Z`, {
      fill: index % 2 === 1 ? SURFACE : INK, stroke: INK, width: 1.3,
    })));
  return html`${strips}`;
}

function window(name: string, state: BoothState, colour: string): Html {
  const letter = (y: number, looks: string) => (
    words(WIDTH / 2 - 20, y, name, `mid bold ${looks}`));
  switch (state) {
    case 'open': return html`${box(8, 22, WIDTH - 16, 50, {
      fill: colour, round: 2,
    })}${moved(WIDTH / 2 + 18, 47, path(TICKET, { fill: SURFACE }))}${
      letter(56, 't26 on')}`;
    case 'opens': return html`${box(8, 22, WIDTH - 16, 50, {
      fill: SURFACE, stroke: colour, width: 1.8, round: 2,
    })}${box(8, 47, WIDTH - 16, 25, { fill: colour })}${letter(43, 't20')}`;
    case 'todo': return html`${box(8, 22, WIDTH - 16, 50, {
      stroke: EDGE, dash: '4 4', round: 2,
    })}${words(WIDTH / 2, 55, name, 't20 mid bold faint')}`;
    case 'dark': return words(WIDTH / 2, 56, name, 't26 mid bold unlit');
  }
}

/** Draws a Pod as a ticket booth, 116 × 84 pixels. */
export function booth(
  x: number, y: number,
  { name, state, scale = 1, isYours = false }: Booth,
): Html {
  const isLit = state !== 'dark';
  return moved(x, y, [
    box(0, 0, WIDTH, 80, isLit
      ? { fill: SURFACE, stroke: INK, width: 2, round: 3 }
      : { stroke: ON_UNLIT, width: 2, dash: '4 4', round: 3 }),
    window(name, state, isYours ? YOURS : OK),
    moved(-5, -4, isLit ? awning(WIDTH + 10)
      : box(0, 0, WIDTH + 10, 14, { stroke: ON_UNLIT, dash: '4 4' })),
    box(-5, 78, WIDTH + 10, 5, { fill: isLit ? INK : ON_UNLIT }),
  ], scale);
}

export interface House {
  readonly width: number;
  readonly height: number;
  /** The label on the house that represents a node, such as 'Machine 2'. */
  readonly name: string;
  /** A caption for a node that is powered off, such as 'no power for 31 s'.
   *  Absent while the node is on. */
  readonly dark?: string;
}

export function house(
  x: number, y: number, { width, height, name, dark }: House,
): Html {
  const isDark = dark !== undefined;
  return moved(x, y, [
    box(0, 0, width, height, {
      fill: isDark ? UNLIT : SURFACE, stroke: INK, width: 1.8,
    }),
    box(-8, -7, width + 16, 8, { fill: INK }),
    words(18, 35, name, isDark ? 't18 bold unlit' : 't18 bold'),
    isDark ? words(18, 54, dark, 't13 unlit') : '',
  ]);
}

export function waves(
  x: number, y: number, width: number, rows = 3,
): Html {
  const lines = Array.from({ length: rows }, (_, row) => {
    const count = Math.floor((width - row * 9) / 18);
    return path(`M${x + row * 9} ${y + row * 9}${
      'q4.5 -4 9 0t9 0'.repeat(count)}`, {
      stroke: EDGE, width: row === 0 ? 1.5 : 1,
    });
  });
  return html`${lines}`;
}

/** The most passengers that the ferry can show, one per porthole. */
export const ABOARD_MAX = 9;

export interface Ferry {
  readonly aboard: number;
  readonly name?: string;
  readonly scale?: number;
}

/** Draws the ferry, 266 × 120 pixels. (x, y) is the left end of the
 *  waterline. */
export function ferry(
  x: number, y: number,
  { aboard, name = 'REPLICA', scale = 1 }: Ferry,
): Html {
  const wall = { fill: SURFACE, stroke: INK, width: 2 };
  const thin = { fill: SURFACE, stroke: INK, width: 1.4 };
  return moved(x, y, [
    path('M-4 -34H262L238 4H18Z', { fill: INK }),
    path('M16 -36V-62H222L230 -36Z', wall),
    path('M52 -64V-86H176L190 -64Z', wall),
    path('M84 -88L88 -116H116L120 -88Z', { fill: INK }),
    box(86.6, -107, 30.8, 7, { fill: SURFACE }),
    path('M196 -64V-104M196 -102L214 -96L196 -90', {
      fill: INK, stroke: INK,
    }),
    ...Array.from({ length: ABOARD_MAX }, (_, index) => (
      disc(34 + index * 21, -49, 5, {
        ...thin, fill: index < aboard ? INK : SURFACE,
      }))),
    ...Array.from({ length: 6 }, (_, index) => (
      box(62 + index * 18, -80, 11, 9, thin))),
    words(128, -14, name, 't13 mid bold spaced on'),
  ], scale);
}

export interface Quay {
  readonly width: number;
  /** The x coordinates of the posts that support the quay. */
  readonly piles: readonly number[];
  /** How far down the posts reach, in pixels. */
  readonly depth: number;
}

export function quay(
  x: number, y: number, { width, piles, depth }: Quay,
): Html {
  return moved(x, y, [
    path(piles.map((pile) => `M${pile} 9V${depth}`).join(''), {
      stroke: INK, width: 7,
    }),
    box(0, 0, width, 10, { fill: INK }),
  ]);
}
