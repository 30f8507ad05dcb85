// Draws the workqueue experiment: a sheet of paper for each watch event, the
// queue, its two workers, and a mark for each sync.
import { html } from '../../../../engine/entry/drawing.ts';
import type { Html } from '../../../../engine/entry/drawing.ts';
import { card, counter } from '../../../art/api-server.ts';
import { sheet } from '../../../art/arrows.ts';
import { person } from '../../../art/component-icons.ts';
import {
  box, disc, EDGE, IDLE, INK, moved, OK, path, SURFACE, TROUBLE, words,
} from '../../../art/svg.ts';
import { pane, PANE_WIDTH } from '../picture-pane.ts';
import type { StormScene } from './steps.ts';

const HEIGHT = 216;
const PER_ROW = 17;
/** The scale of the bars that show a failed key's backoff delay, in pixels per
 *  millisecond. */
const WAIT_SCALE = 0.19;

/** Draws a key icon, 36 pixels wide, centered on (x, y). */
function key(x: number, y: number): Html {
  const line = { stroke: INK, width: 3, isRound: true };
  return moved(x, y, [disc(-11, 0, 6, line), path('M-5 0H17v7M10 0v5', line)]);
}

function changes({ heard }: StormScene): Html {
  const sheets = Array.from({ length: heard }, (_, index) => sheet(
    12 + index % PER_ROW * 22.2, 142 + Math.floor(index / PER_ROW) * 29,
    index === heard - 1 ? INK : IDLE));
  return pane(HEIGHT, `fares has changed ${heard} times.`, [
    counter(0, 1, { width: PANE_WIDTH, height: 96, isFlat: true }),
    card(12, 37, [
      { label: 'ConfigMap', value: 'fares', width: 124 },
      { label: 'change', value: String(heard), width: 100, isChanged: true },
    ]),
    words(0, 120, `Changes that came down the watch: ${heard}`, 't13 soft'),
    ...sheets,
  ]);
}

function tray({ waiting, queuesChanges }: StormScene): Html {
  const entries = Array.from({ length: waiting }, (_, index) => (queuesChanges
    ? sheet(16 + index * 7.1, 42) : key(30 + index * 44, 41)));
  const holds = waiting === 0 ? 'is empty' : `holds ${waiting}`;
  return html`${words(0, 14, 'Queue', 't15 bold')}${
    words(56, 14, holds, 't13 soft')}${
    box(1, 24, PANE_WIDTH - 2, 36, { fill: SURFACE, stroke: EDGE, round: 4 })}${
    entries}`;
}

function worker(index: number, scene: StormScene): Html {
  const { hands, heard, isDirty, queuesChanges } = scene;
  const hand = hands[index] ?? null;
  const isOld = hand !== null && hand < heard;
  const holds = hand !== null && (queuesChanges ? sheet(58, 36) : key(64, 36));
  return moved(index * 196, 74, html`${
    person(17, 56, { doing: hand === null ? 'nothing' : 'acts' })}${
    words(44, 14, `worker ${index + 1}`, 't14 bold')}${holds}${
    hand !== null && isDirty && html`${
      box(90, 24, 84, 24, { fill: INK, round: 12 })}${
      words(132, 40.5, 'once more', 't13 bold mid on')}`}${
    words(44, 66, hand === null ? 'nothing to do' : `works with change ${hand}`,
      isOld ? 't13 trouble' : 't13 soft')}`);
}

/** Draws a cross and a backoff bar for each failed sync, and a stroke for each
 *  successful one. */
function tally({ passes, waits }: StormScene): Html {
  let x = 4;
  const failures = waits.map((ms) => {
    const from = x;
    x += 14 + ms * WAIT_SCALE;
    return html`${path(`M${from} 191l8 10m0 -10l-8 10`, {
      stroke: TROUBLE, width: 2,
    })}${box(from + 11, 193, ms * WAIT_SCALE, 6, { fill: IDLE })}`;
  });
  const strokes = Array.from({ length: passes }, (_, index) => (
    box(x + index * 7.3, 184, 4.4, 24, { fill: OK })));
  return html`${words(0, 174, `Passes: ${passes + waits.length}`, 't14 bold')}${
    waits.length > 0 && words(PANE_WIDTH, 174,
      `last wait: ${waits.at(-1)} ms`, 't13 soft end')}${failures}${strokes}`;
}

function work(scene: StormScene): Html {
  const { hands, waiting, passes, waits } = scene;
  const said = hands.map((hand, index) => `Worker ${index + 1} ${
    hand === null ? 'has nothing to do' : `works with change ${hand}`}.`);
  return pane(HEIGHT, `The queue holds ${waiting}. ${said.join(' ')} Passes: ${
    passes + waits.length}.`, [
    tray(scene), ...hands.map((_, index) => worker(index, scene)), tally(scene),
  ]);
}

export function stormPicture(scene: StormScene): Html {
  return html`${changes(scene)}${work(scene)}`;
}
