// Draws cluster components as people behind a desk. Active components are dark,
// idle ones are gray, and the learner's component wears a cap.
import { html } from '../../engine/entry/drawing.ts';
import type { Html } from '../../engine/entry/drawing.ts';
import {
  disc, EDGE, IDLE, INK, moved, path, SURFACE, TROUBLE, YOURS,
} from './svg.ts';

/** What a component is doing. 'away' means that the component does not exist
 *  yet. */
export type Activity = 'nothing' | 'acts' | 'hears' | 'crashed' | 'away';

export interface Person {
  readonly doing: Activity;
  readonly isYours?: boolean;
  /** The background color, used to outline the cap that marks the learner's
   *  component. */
  readonly ground?: string;
  readonly scale?: number;
}

const BODY = 'M-16 0V-9C-16 -19 -9 -23.5 0 -23.5S16 -19 16 -9V0Z';
const CAP = 'M-10 -38.4C-10 -46.5 10 -46.5 10 -38.4L14.5 -36.6Q8 -37.6 0 -37.6'
  + 'H-10Z';
const ARCS = 'M12 -40a9 9 0 0 1 0 13M16.5 -43.5a14 14 0 0 1 0 20'
  + 'M-12 -40a9 9 0 0 0 0 13M-16.5 -43.5a14 14 0 0 0 0 20';
const CROSS = 'M-17 -42L17 -2M17 -42L-17 -2';

function outline(stroke: string): readonly Html[] {
  const line = { fill: 'none', stroke, dash: '3 3' };
  return [disc(0, -33.5, 8, line), path(BODY, line)];
}

export function colourOf({ doing, isYours = false }: Person): string {
  if (isYours) return YOURS;
  return doing === 'acts' || doing === 'hears' ? INK : IDLE;
}

/** Draws a cluster component as a person icon, 46 pixels high and 32 wide. (x,
 *  y) is the middle of its bottom edge. */
export function person(x: number, y: number, who: Person): Html {
  const { doing, isYours = false, ground = SURFACE, scale = 1 } = who;
  if (doing === 'away') return moved(x, y, outline(EDGE), scale);
  if (doing === 'crashed') {
    return moved(x, y, [...outline(EDGE), path(CROSS, {
      stroke: TROUBLE, width: 3, isRound: true,
    })], scale);
  }
  const colour = colourOf(who);
  return moved(x, y, [
    disc(0, -33.5, 8, { fill: colour }), path(BODY, { fill: colour }),
    isYours ? html`${path(CAP, { fill: colour, stroke: ground, width: 1.5 })}${
      disc(0, -41.6, 1.5, { fill: ground })}` : '',
    doing === 'hears'
      ? path(ARCS, { stroke: colour, isRound: true }) : '',
  ], scale);
}
