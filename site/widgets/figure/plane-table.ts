// Draws a control plane on several machines for a phone, as a table: a column
// for each machine, and a row for each slot, which is named once.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import { pressable } from '../../art/press.ts';
import { box, EDGE, moved, PAPER, SURFACE, UNLIT, words }
  from '../../art/svg.ts';
import type { Room, Seat } from './figure.ts';
import { podsText, SEATS } from './names.ts';
import { bars, dot, looksOf } from './plane-signs.ts';
import { podsOn } from './scene.ts';
import type { Scene } from './scene.ts';

/** Width of the rows' names. */
const NAMES = 62;
const GAP = 3;
const LOG = 18;
/** Largest number of columns in which 'no leader' has room. */
export const COLUMNS_MAX = 4;

/** Buttons are higher than words, so that a finger hits them. */
function lineOf({ press }: Scene): number {
  return press === undefined ? 20 : 28;
}

/** Shortens 'has no leader' and 'frozen, thinks it leads'; the dot has the rest
 *  of that. */
function brief(says: string): string {
  return says.replace(/^(is|has) |,.*/g, '');
}

function headView(scene: Scene, machine: string, width: number): Html {
  const room = scene.things.get(`room/${machine}`) as Room | undefined;
  const isDark = room?.darkSince !== undefined;
  const pods = podsOn(scene, machine).length;
  const about = isDark ? 'off' : pods > 0 ? podsText(pods) : '';
  const line = lineOf(scene);
  const y = line / 2 + 5;
  const head = html`${box(1, 1, width - 2, line - 1, {
    fill: isDark ? UNLIT : SURFACE, round: 3,
  })}${words(4, y, machine, `t12 mono bold${isDark ? ' unlit' : ''}`)}${
    words(width - 3, y, about, `t11 end ${isDark ? 'unlit' : 'soft'}`)}`;
  return scene.press === undefined || room === undefined ? head
    : pressable({ object: `node/${machine}`, name: machine }, head);
}

function cellView(scene: Scene, seat: Seat, width: number): Html {
  const name = `${seat.slot}/${seat.machine}`;
  const line = lineOf(scene);
  const cell = html`${dot(9, line / 2, seat)}${
    words(17, line / 2 + 4, brief(seat.says), `t12 ${looksOf(seat)}`)}`;
  if (scene.press === undefined) return cell;
  const key = box(1.5, 1, width - 3, line - 2, {
    fill: PAPER, stroke: EDGE, width: 1, round: 3,
  });
  return pressable({ object: `part/${name}`, name: `${name} ${seat.says}` },
    html`${key}${cell}`);
}

export interface Row {
  /** Seats of each machine that stands in this row. */
  readonly houses: readonly (readonly Seat[])[];
  readonly columns: number;
  readonly width: number;
  /** Last index of the longest log of all members. */
  readonly end: number;
}

export function tableView(
  scene: Scene, { houses, columns, width, end }: Row,
): { readonly view: Html; readonly height: number } {
  const each = (width - NAMES) / columns - GAP;
  const line = lineOf(scene);
  const left = (column: number): number => NAMES + GAP + column * (each + GAP);
  const cells: Html[] = [];
  let y = line + 1;
  for (const [slot, title] of Object.entries(SEATS)) {
    const seats = houses.map((all) => all.find((seat) => seat.slot === slot));
    if (seats.every((seat) => seat === undefined)) continue;
    cells.push(words(0, y + line / 2 + 4, title, 't12 bold'),
      ...seats.flatMap((seat, column) => (
        seat ? [moved(left(column), y, cellView(scene, seat, each))] : [])));
    y += line;
    if (!seats.some((seat) => seat?.log)) continue;
    cells.push(words(0, y + 13, 'term, log', 't12 soft'),
      ...seats.flatMap((seat, column) => (seat?.log ? [moved(left(column), y, [
        words(5, 13, String(seat.log[0]), 't12 soft'),
        bars(seat.log, end, each - 2),
      ])] : [])));
    y += LOG;
  }
  const height = y + 3;
  const walls = houses.map(([first], column) => moved(left(column), 0, [
    box(0.5, 0.5, each - 1, height - 1, {
      fill: SURFACE, stroke: EDGE, round: 4,
    }),
    headView(scene, first!.machine, each),
  ]));
  return { view: html`${walls}${cells}`, height };
}
