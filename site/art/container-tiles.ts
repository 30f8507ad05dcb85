// Draws containers as SVG tiles: the shape shows the kind of container and the
// fill shows its state. Also draws the growing restart backoff of a container
// that keeps failing.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import {
  box, EDGE, IDLE, INK, moved, OK, path, polygon, short, SURFACE, TROUBLE,
  words,
} from './svg.ts';
import type { Point } from './svg.ts';

export type ContainerKind = 'init' | 'app' | 'sidecar';
/** 'image' means that the image is being pulled, and 'waits' that the container
 *  is in restart backoff. */
export type ContainerState =
  | 'todo' | 'image' | 'runs' | 'ready' | 'ending' | 'ended' | 'failed'
  | 'waits';

const SHAPES: Readonly<Record<ContainerKind, readonly Point[]>> = {
  init: [[1, 1], [28, 1], [39, 20], [28, 39], [1, 39]],
  app: [[1, 1], [39, 1], [39, 39], [1, 39]],
  sidecar: [[9, 1], [31, 1], [31, 39], [9, 39]],
};

/** Clips a polygon, keeping the part below the horizontal line y = `level`. */
function below(shape: readonly Point[], level: number): readonly Point[] {
  return shape.flatMap((point, index) => {
    const next = shape[(index + 1) % shape.length]!;
    const kept = point[1] >= level ? [point] : [];
    if (point[1] >= level === next[1] >= level) return kept;
    const share = (level - point[1]) / (next[1] - point[1]);
    return [...kept, [point[0] + share * (next[0] - point[0]), level] as const];
  });
}

/** Returns SVG path data for diagonal hatching, clipped to the shape. */
function hatching(shape: readonly Point[]): string {
  const lines: string[] = [];
  for (let sum = 8; sum < 80; sum += 8) {
    const ends = shape.flatMap((point, index): Point[] => {
      const next = shape[(index + 1) % shape.length]!;
      const [a, b] = [point[0] + point[1] - sum, next[0] + next[1] - sum];
      if (a === b || a * b > 0 || b === 0) return [];
      const share = a / (a - b);
      return [[
        point[0] + share * (next[0] - point[0]),
        point[1] + share * (next[1] - point[1]),
      ]];
    });
    const [from, to] = ends;
    if (from && to) lines.push(`M${from.map(short)}L${to.map(short)}`);
  }
  return lines.join('');
}

const SIGNS: Readonly<Partial<Record<ContainerState, string>>> = {
  image: 'M20 10V25M14 20L20 26L26 20M13 31H27',
  ended: 'M11 20L17.5 27L28 13',
  failed: 'M12 12L28 28M28 12L12 28',
  waits: 'M15 12V28M25 12V28',
};

export interface Tile {
  readonly kind: ContainerKind;
  readonly state: ContainerState;
  /** The fraction of the image that has been pulled, from 0 to 1. */
  readonly share?: number;
  readonly colour?: string;
  readonly scale?: number;
}

/** Draws a container as a 40 × 40 tile with its top left corner at (x, y). */
export function tile(
  x: number, y: number,
  { kind, state, share = 0, colour = OK, scale = 1 }: Tile,
): Html {
  const shape = SHAPES[kind];
  const whole = polygon(shape);
  const isTrouble = state === 'failed' || state === 'waits';
  const edge = isTrouble ? TROUBLE
    : state === 'image' || state === 'ended' ? INK : colour;
  const sign = SIGNS[state];
  if (state === 'todo') {
    return moved(x, y, path(whole, {
      stroke: EDGE, dash: '4 3.5',
    }), scale);
  }
  const level = state === 'image' ? 39 - 38 * share : state === 'runs' ? 21 : 0;
  return moved(x, y, [
    path(whole, { fill: state === 'ready' ? colour : SURFACE }),
    level > 0 && level < 39 ? path(polygon(below(shape, level)), {
      fill: state === 'image' ? IDLE : colour,
    }) : '',
    state === 'ending'
      ? path(hatching(shape), { stroke: colour, width: 3 }) : '',
    path(whole, { stroke: edge, width: 1.8 }),
    sign === undefined ? '' : path(sign, { stroke: edge, width: 2.4 }),
  ], scale);
}

export interface Waits {
  /** Seconds from each failure to the next start. */
  readonly seconds: readonly number[];
  /** How many seconds of the last backoff delay have elapsed. */
  readonly over: number;
  readonly width: number;
  /** All restart delays that the container will have had by the end of the run,
   *  in seconds. The bars are scaled so that these fit in `width`. */
  readonly longest?: readonly number[];
}

/** Draws restart backoff delays as bars on a common scale, so that their growth
 *  is visible. The drawing is 34 pixels high. */
export function waits(
  x: number, y: number, { seconds, over, width, longest = seconds }: Waits,
): Html {
  const STROKE = 7;
  const sum = longest.reduce((all, each) => all + each, 0);
  const scale = (width - STROKE * longest.length - 4) / Math.max(1, sum);
  let left = 0;
  const bars = seconds.map((wait, index) => {
    const isLast = index === seconds.length - 1;
    const long = wait * scale;
    const from = left + STROKE;
    left = from + long + 1;
    return html`${box(from - STROKE, 0, 5, 18, { fill: INK })}${
      box(from, 4, long, 10, {
        fill: isLast ? SURFACE : 'var(--trouble-bg)', stroke: TROUBLE,
        width: 1.4,
      })}${isLast && box(from, 4, Math.min(wait, over) * scale, 10, {
      fill: TROUBLE,
    })}${long > 24 && words(from + long / 2, 31, `${Math.round(wait)} s`,
      isLast ? 't11 mid bold trouble' : 't11 mid soft')}`;
  });
  return moved(x, y, bars);
}
