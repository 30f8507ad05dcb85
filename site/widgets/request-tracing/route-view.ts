// Draws a request's route, left to right or, on narrow screens, top to bottom.
// The path taken is thick, and the alternatives are dashed.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { Trace } from '../../../engine/index.ts';
import {
  box, disc, EDGE, INK, moved, OK, PAPER, path, short, SURFACE, TROUBLE, words,
} from '../../art/svg.ts';
import type { Point } from '../../art/svg.ts';
import type { Rect } from '../figure/layout.ts';
import { routeOf } from './route.ts';
import type { Stage, Station } from './route.ts';
import { roomView, stationView } from './hop-view.ts';

interface Placed {
  readonly station: Station;
  readonly spot: Rect;
  /** The points at which the line for the request's route enters and leaves the
   *  drawing of this client, proxy rule or Pod. */
  readonly entry: Point;
  readonly exit: Point;
}

type Rows = readonly (readonly Placed[])[];

const WIDE = 968;
const NARROW = 366;
const MARGIN = 12;
/** If a request ends after leaving the last stop on its route, a line of this
 *  many pixels is drawn beyond that stop. */
const TAIL = 36;

function across(stages: readonly Stage[]): Rows {
  const gaps = stages.map(({ by }, at) => (at === 0 ? 0 : by ? 150 : 44));
  const weights = stages.map(({ stations: [first], by }) => (
    by ? 320 : { client: 110, more: 100, pod: 270, sign: 220, machine: 170 }[
      first!.kind]));
  const sum = (all: number[]): number => all.reduce((a, b) => a + b, 0);
  const room = WIDE - 2 * MARGIN - TAIL - sum(gaps);
  const scale = Math.min(1, room / sum(weights));
  const heightOf = ({ kind }: Station, width: number): number => (
    kind === 'sign' || kind === 'machine' ? 124
      : kind === 'client' || (kind === 'pod' && width < 230) ? 84 : 60);
  const extents = stages.map(({ stations }, at) => sum(stations.map((each) => (
    heightOf(each, weights[at]! * scale) + 9))) - 9);
  const middle = MARGIN + Math.max(196, ...extents) / 2;
  let x = MARGIN + (room - sum(weights) * scale) / 2;
  return stages.map(({ stations }, at) => {
    const width = weights[at]! * scale;
    const left = x + gaps[at]!;
    let y = middle - extents[at]! / 2;
    x = left + width;
    return stations.map((station): Placed => {
      const spot = { x: left, y, width, height: heightOf(station, width) };
      const level = y + spot.height / 2;
      const inset = station.kind === 'client' ? width / 2 - 34 : 0;
      y += spot.height + 9;
      return { station, spot, entry: [left, level], exit: [x - inset, level] };
    });
  });
}

function downwards(stages: readonly Stage[]): Rows {
  let y = MARGIN;
  return stages.map(({ stations, by }, at) => {
    const width = Math.min(250, (NARROW + 6) / stations.length - 6);
    const height = stations.length === 1 && stations[0]!.kind === 'more' ? 40
      : width >= 230 && stations[0]!.kind === 'pod' ? 60 : 84;
    const top = y + (at === 0 ? 0 : by ? 88 : 30);
    const left = (NARROW + 6 - stations.length * (width + 6)) / 2;
    y = top + height;
    return stations.map((station, place): Placed => {
      const x = left + place * (width + 6);
      return {
        station, spot: { x, y: top, width, height },
        entry: [x + width / 2, top], exit: [x + width / 2, y + 2],
      };
    });
  });
}

/** Formats a share as '1 in 3' if that is exact, or else as a percentage like
 *  '44 %'. */
export function shareText(share: number): string {
  const of = Math.round(1 / share);
  if (share === 0 || Math.abs(share * of - 1) > 0.001) {
    return `${Math.round(share * 100)} %`;
  }
  return of === 1 ? 'all' : `1 in ${of}`;
}

function die([x, y]: Point): Html {
  return moved(x, y, [
    box(-13, -13, 26, 26, { fill: PAPER, stroke: INK, width: 2, round: 5 }),
    ...[[-6, -6], [6, -6], [0, 0], [-6, 6], [6, 6]].map(([left, top]) => (
      disc(left!, top!, 2.2, { fill: INK }))),
  ]);
}

/** Draws a line from a point to each of the stops where the request could go
 *  next. */
function linesTo(
  [x, y]: Point, { taken, by }: Stage, row: readonly Placed[], isDown: boolean,
): Html {
  const fork: Point = isDown ? [x, y + 24] : [x + 36, y];
  const lines = row.map(({ station, entry: [toX, toY] }) => {
    const isTaken = station === taken;
    const [endX, endY] = [short(toX), short(toY)];
    const d = `M${short(x)} ${short(y)}${isDown
      ? `V${short(by ? fork[1] : y + 12)}H${endX}V${endY}`
      : `H${short(by ? fork[0] : x + 20)}V${endY}H${endX}`}`;
    const looks = `t13${isTaken ? ' bold' : ' soft'}`;
    const share = station.share !== undefined && (isDown
      ? words(toX + 9, toY - 27, shareText(station.share), looks)
      : words(toX - 56, toY - 9, shareText(station.share), `${looks} mid`));
    return html`${path(d, isTaken ? { stroke: INK, width: 4 }
      : { stroke: EDGE, dash: '4 4' })}${share}`;
  });
  const chosen = row.findIndex(({ station }) => station === taken);
  // Draw the thick line last, so that it covers the dashed ones where they
  // overlap.
  const last = chosen < 0 ? [] : lines.splice(chosen, 1);
  return html`${lines}${last}${by === 'chance' && row.length > 1 && die(fork)}`;
}

/** Draws the request's outcome as a check mark or a cross. */
function ending([x, y]: Point, isAnswered: boolean): Html {
  return moved(x, y, [
    disc(0, 0, 14, {
      fill: isAnswered ? OK : TROUBLE, stroke: 'var(--bg)', width: 2.5,
    }),
    path(isAnswered ? 'M-6 0l4 5l8 -10' : 'M-5 -5l10 10m0 -10l-10 10', {
      stroke: SURFACE, width: 3, isRound: true,
    }),
  ]);
}

/** Labels a stop on the route with its step numbers, which refer to the list
 *  next to the drawing. */
function numbersView({ station: { numbers }, spot }: Placed): Html {
  if (numbers.length === 0) return html``;
  const text = numbers.length === 1 ? String(numbers[0])
    : `${numbers[0]}–${numbers.at(-1)}`;
  const width = 13 + text.length * 7;
  return moved(spot.x + 6, spot.y - 10, [
    box(0, 0, width, 19, { fill: INK, stroke: 'var(--bg)', round: 9.5 }),
    words(width / 2, 14, text, 't12 bold mid on'),
  ]);
}

export function routeView(
  client: string, { steps, outcome }: Trace, isNarrow: boolean,
): Html {
  const stages = routeOf(client, steps, {
    stages: 5, abreast: isNarrow ? 3 : 4,
  });
  const rows = isNarrow ? downwards(stages) : across(stages);
  const all = rows.flat();
  const taken = all.filter(({ station }) => (
    stages.some((stage) => stage.taken === station)));
  const isAnswered = outcome === 'ok';
  const lines = stages.slice(1).map((stage, at) => {
    const from = rows[at]!.find(({ station }) => station === stages[at]!.taken);
    return html`${from && linesTo(from.exit, stage, rows[at + 1]!, isNarrow)}`;
  });
  const end = (isAnswered ? undefined
    : taken.findLast(({ station }) => station.isFatal)) ?? taken.at(-1)!;
  const isPassed = end.station.kind === 'sign' || end === taken[0];
  const [x, y] = isPassed ? end.exit : end.entry;
  const tip: Point = !isPassed ? [x, isNarrow ? y - 10 : y]
    : isNarrow ? [x, y + TAIL] : [x + TAIL, y];
  const tail = isPassed && path(`M${short(x)} ${short(y)}L${tip.map(short)}`, {
    stroke: INK, width: 4,
  });
  const bottom = Math.max(
    tip[1] + MARGIN, ...all.map(({ spot }) => spot.y + spot.height));
  const height = Math.round(bottom + 6);
  return html`<svg class="art ${isNarrow ? 'in-narrow' : 'in-wide'}"
    viewBox="0 0 ${isNarrow ? NARROW : WIDE} ${isNarrow ? height
    : Math.max(214, height)}" aria-hidden="true">${lines}${tail}${
    all.map(({ station, spot }) => html`${station.node !== undefined
      && roomView(station, spot)}${stationView(station, spot, isAnswered)}`)}${
    all.map(numbersView)}${ending(tip, isAnswered)}</svg>`;
}
