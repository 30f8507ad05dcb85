// Draws the watch gap experiment: the API server with its Pods and recent
// changes, the connection, and the controller with its cache and handler calls.
import { html } from '../../../../engine/entry/drawing.ts';
import type { Html } from '../../../../engine/entry/drawing.ts';
import { card, counter } from '../../../art/api-server.ts';
import { person } from '../../../art/component-icons.ts';
import {
  box, CHANGED, EDGE, INK, moved, PAPER, path, SURFACE, TROUBLE, words,
} from '../../../art/svg.ts';
import { pane, PANE_WIDTH } from '../picture-pane.ts';
import type { Change, PodVersions, GapScene } from './steps.ts';

const HEIGHT = 222;
const SHELF = 96;
/** The left-to-right order of the Pods. The drawings of the API server and of
 *  the controller's cache share it, so that they are easy to compare. */
const PLACES = ['web', 'crew', 'guest', 'shop'];
const SLIP = 61;
const LINES: Readonly<Record<GapScene['line'], string>> = {
  whole: 'no request', list: 'list', watch: 'watch', cut: '✕ cut',
  expired: '✕ expired',
};

/** Draws a box for each Pod in `copies`, flagging those whose resourceVersion
 *  differs from the API server's, given in `truth`. */
function cards(copies: PodVersions, truth: PodVersions): readonly Html[] {
  return Object.entries(copies).map(([name, version]) => card(
    12 + PLACES.indexOf(name) * 90, 37, [{
      label: `version ${version}`, value: name, width: 80,
      isTrouble: truth[name] !== version,
    }]));
}

function copiesText(copies: PodVersions): string {
  return Object.entries(copies).map(([name, version]) => (
    `${name} at version ${version}`)).join(', ') || 'nothing';
}

function slip({ name, what, version, times }: Change, isLost: boolean): Html {
  const looks = isLost ? ' faint' : '';
  return html`${box(1, 0, SLIP - 4, 56, isLost
    ? { stroke: EDGE, dash: '1.5 4' } : { fill: PAPER, stroke: INK })}<g${
    isLost && html` class="struck"`}>${
    words(29, 16, String(version), `t12 mono mid${looks}`)}${
    words(29, 33, name, `t13 bold mid${looks}`)}${
    words(29, 49, times > 1 ? `${times} ×` : what, `t12 mid${looks}`)}</g>`;
}

function pin({ changes, place, forgotten }: GapScene): Html {
  const x = 7 + changes.filter(({ version }) => version <= place).length * SLIP;
  const isLost = place < forgotten;
  const isRight = x > PANE_WIDTH / 2;
  const colour = isLost ? TROUBLE : INK;
  return html`${path(`M${x} 128V204`, { stroke: colour, width: 2.4 })}${
    path(`M${x} 194l7 12h-14Z`, { fill: colour })}${
    words(x + (isRight ? 6 : -6), 220, `the controller's place: ${place}`,
      `t13 bold${isRight ? ' end' : ''}${isLost ? ' trouble' : ''}`)}`;
}

function server(scene: GapScene): Html {
  const { store, changes, forgotten, place } = scene;
  const said = `The API server has ${copiesText(store)}. The controller's `
    + `place is ${place}${place < forgotten ? ', which is too old' : ''}.`;
  return pane(HEIGHT, said, [
    counter(0, 1, { width: PANE_WIDTH, height: SHELF, isFlat: true }),
    ...cards(store, store),
    words(0, 120, 'Its recent changes', 't13 soft'),
    forgotten === 0 ? '' : words(PANE_WIDTH, 120,
      `forgotten up to ${forgotten}`, 't13 bold trouble end'),
    ...changes.map((change, index) => moved(
      8 + index * SLIP, 132, slip(change, change.version <= forgotten))),
    place === 0 ? '' : pin(scene),
  ]);
}

function call(text: string, index: number, isFresh: boolean): Html {
  return moved(index % 3 * 127, 132 + Math.floor(index / 3) * 29, [
    box(1, 0, 123, 24, {
      fill: isFresh ? CHANGED : SURFACE, stroke: isFresh ? INK : EDGE,
      width: 1, round: 4,
    }),
    words(8, 16.5, text, `t12 mono${isFresh ? ' bold' : ' soft'}`),
  ]);
}

function controller({ store, cache, calls, fresh }: GapScene): Html {
  const isBehind = PLACES.some((name) => store[name] !== cache[name]);
  return pane(HEIGHT, `The cache has ${copiesText(cache)}. Handlers called: ${
    calls.join(', ') || 'none'}.`, [
    box(1, 1, PANE_WIDTH - 2, SHELF, { fill: SURFACE, stroke: INK, round: 4 }),
    person(26, 31, { doing: fresh > 0 ? 'hears' : 'nothing', scale: 0.6 }),
    words(46, 26, 'The controller\'s cache', 't15 bold'),
    words(PANE_WIDTH - 12, 26, isBehind ? 'is behind' : 'is right',
      `t13 bold end ${isBehind ? 'trouble' : 'ok'}`),
    ...cards(cache, store),
    words(0, 120, 'Calls of its handlers', 't13 soft'),
    ...calls.map((text, at) => call(text, at, at >= calls.length - fresh)),
  ]);
}

export function gapPicture(scene: GapScene): Html {
  return html`${server(scene)}<p class="wire" data-line="${scene.line}">${
    LINES[scene.line]}</p>${controller(scene)}`;
}
