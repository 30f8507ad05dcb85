// SVG arrows between a component and the API server: a write, a watch
// notification, a lost message, and a dotted line for an expected message that
// was never sent.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import {
  INK, moved, PAPER, path, polygon, short, TROUBLE,
} from './svg.ts';
import type { Point } from './svg.ts';

/** Returns the point that is `back` pixels behind (x, y), on a line whose
 *  direction is `way` + `angle`. Both are in radians. */
function before(
  [x, y]: Point, way: number, back: number, angle = 0,
): Point {
  return [x - back * Math.cos(way + angle), y - back * Math.sin(way + angle)];
}

function wayOf([x1, y1]: Point, [x2, y2]: Point): number {
  return Math.atan2(y2 - y1, x2 - x1);
}

function straight([x1, y1]: Point, [x2, y2]: Point): string {
  return `M${short(x1)} ${short(y1)}L${short(x2)} ${short(y2)}`;
}

/** Draws a write as a solid arrow with a filled head. */
export function writes(from: Point, to: Point, colour = INK): Html {
  const way = wayOf(from, to);
  return html`${path(straight(from, before(to, way, 7)), {
    stroke: colour, width: 2.4,
  })}${path(polygon([
    to, before(to, way, 11, 0.45), before(to, way, 11, -0.45),
  ]), { fill: colour })}`;
}

/** Draws a watch notification as a dashed arrow with an open head. */
export function hears(from: Point, to: Point, colour = INK): Html {
  const way = wayOf(from, to);
  const [one, other] = [before(to, way, 9, 0.5), before(to, way, 9, -0.5)];
  return html`${path(straight(from, to), {
    stroke: colour, dash: '4 3.5',
  })}${path(`${straight(one, to)}L${other.map(short).join(' ')}`, {
    stroke: colour, width: 1.8,
  })}`;
}

/** Draws a lost message as a line that ends in a cross halfway. */
export function isLost([x1, y1]: Point, [x2, y2]: Point): Html {
  const [x, y] = [short((x1 + x2) / 2), short((y1 + y2) / 2)];
  return html`${path(straight([x1, y1], [x, y]), {
    stroke: TROUBLE, width: 2.4,
  })}${path(`M${x - 7} ${y - 7}l14 14m0 -14l-14 14`, {
    stroke: TROUBLE, width: 2.6, isRound: true,
  })}`;
}

export function silence(from: Point, to: Point): Html {
  return path(straight(from, to), {
    stroke: TROUBLE, width: 3, dash: '0.1 8', isRound: true,
  });
}

/** Draws a message in transit as a sheet of paper centered on (x, y). */
export function sheet(x: number, y: number, colour = INK): Html {
  return moved(x, y, [
    path('M-9 -11H5L9 -7V11H-9Z', { fill: PAPER, stroke: colour, width: 1.8 }),
    path('M-5 -4H4M-5 .5H5M-5 5H2', { stroke: colour, width: 1.5 }),
  ]);
}
