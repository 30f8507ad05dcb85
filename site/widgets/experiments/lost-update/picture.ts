// Draws the lost update experiment: two turnstiles and the count stored in the
// API server, next to the ferry with the actual passengers.
import { html } from '../../../../engine/entry/drawing.ts';
import type { Html } from '../../../../engine/entry/drawing.ts';
import { card, counter } from '../../../art/api-server.ts';
import { hears, isLost, sheet, writes } from '../../../art/arrows.ts';
import { passenger } from '../../../art/request-icons.ts';
import { person } from '../../../art/component-icons.ts';
import {
  box, disc, EDGE, INK, path, SURFACE, TROUBLE, words,
} from '../../../art/svg.ts';
import { pane, PANE_WIDTH } from '../picture-pane.ts';
import type { Count, Operation, Turnstile } from './run.ts';
import type { TurnstileScene } from './steps.ts';

const HEIGHT = 216;
const BOTH = ['A', 'B'] as const;
const DESK = { A: 20, B: 214 };
const COUNTER_Y = 124;

function countText({ count, version }: Count): string {
  return `${count}, ${version ? `version ${version}` : 'no version'}`;
}

function travel(deed: Operation): Html {
  const x = DESK[deed.who];
  const [desk, edge] = [[x, 76], [x, COUNTER_Y - 1]] as const;
  const text = (count: Count, y: number): Html =>
    words(x + 18, y, countText(count), 't14 bold');
  switch (deed.what) {
    case 'read': return html`<g class="comes">${hears(edge, desk)}</g>${
      text(deed.stored, 104)}`;
    case 'wrote': return html`<g class="goes">${writes(desk, edge)}${
      sheet(x, 95)}</g>${text(deed.sent, 104)}`;
    case 'refused': return html`${isLost(desk, edge)}${text(deed.sent, 95)}${
      words(x + 18, 113, `${deed.code} Conflict`, 't14 bold trouble')}`;
  }
}

function desk(who: Turnstile, scene: TurnstileScene): Html {
  const { notes, deed, stored, passed } = scene;
  const x = DESK[who];
  const note = notes[who];
  const isActing = deed?.who === who;
  const isOld = note?.version !== stored.version && !passed.includes(who);
  const doing = !isActing ? 'nothing' : deed.what === 'read' ? 'hears' : 'acts';
  return html`${person(x, 70, { doing })}${
    words(x + 27, 14, `turnstile ${who}`, 't14 bold')}${note === undefined
    ? words(x + 27, 52, 'has not read yet', 't13 faint')
    : card(x + 27, 22, [{
      label: isOld ? 'has read, outdated' : 'has read', isTrouble: isOld,
      value: countText(note), width: 126, isWords: true,
    }])}`;
}

function written(scene: TurnstileScene): Html {
  const { stored, deed, notes } = scene;
  const isChanged = deed?.what === 'wrote';
  const said = [`Written: ${countText(stored)}.`, ...BOTH.map((who) => (
    `${who} has read ${notes[who] ? countText(notes[who]) : 'nothing'}.`))];
  return pane(HEIGHT, said.join(' '), [
    ...BOTH.map((who) => desk(who, scene)),
    counter(0, COUNTER_Y, { width: PANE_WIDTH, height: 91, isFlat: true }),
    card(14, COUNTER_Y + 33, [
      { label: 'ConfigMap', value: 'passengers', width: 124 },
      { label: 'count', value: String(stored.count), width: 84, isChanged },
      { label: 'resourceVersion', value: stored.version ?? '', width: 138 },
    ]),
    deed ? travel(deed) : '',
  ]);
}

const PER_DECK = 15;
const WATER_Y = 198;

function seat(place: number): readonly [number, number] {
  const deck = Math.floor(place / PER_DECK);
  return [136 + place % PER_DECK * 15.5, 158 - deck * 36];
}

function gate(x: number, who: Turnstile, isWaiting: boolean): Html {
  return html`${path(`M${x} 160V138m-9 -4l18 8m0 -8l-18 8`, {
    stroke: INK, width: 2.4, isRound: true,
  })}${words(x, 124, who, 't14 bold mid')}${isWaiting
    && passenger(x - 20, 160, { who: who === 'A' ? 1 : 3, scale: 1.2 })}`;
}

function ship(): readonly Html[] {
  const wall = { fill: SURFACE, stroke: INK, width: 2 };
  return [
    box(122, 54, 246, 106, { ...wall, round: 4 }),
    path('M122 88H368M122 124H368', wall),
    path('M144 53L148 28H176L180 53ZM108 160H380L358 200H130Z', { fill: INK }),
    words(244, 185, 'REPLICA', 't13 mid bold spaced on'),
    path(`M2 ${WATER_Y + 6}${'q4.5 -4 9 0t9 0'.repeat(21)}`, { stroke: EDGE }),
    box(0, 160, 104, 9, { fill: INK }),
    path(`M16 168V${WATER_Y}M88 168V${WATER_Y}`, { stroke: INK, width: 6 }),
  ];
}

/** In the drawing of the ferry, circles the passenger whom the stored count
 *  misses because of the lost update. */
function uncounted(place: number): Html {
  const [x, y] = seat(place);
  const line = { stroke: TROUBLE, width: 2 };
  return html`${disc(x, y - 14, 19, line)}${path(`M${x} ${y - 33}V36`, line)}${
    words(PANE_WIDTH - 2, 30, 'is not counted', 't17 bold trouble end')}`;
}

function ferry({ before, stored, passed }: TurnstileScene): Html {
  const aboard = before + passed.length;
  const lost = aboard - stored.count;
  const people = Array.from({ length: aboard }, (_, place) => {
    const fate = place < stored.count ? 'waits' : 'in-vain';
    return passenger(...seat(place), { who: 0, fate });
  });
  return pane(HEIGHT, `On board: ${aboard}. Not counted: ${lost}.`, [
    ...ship(), ...people,
    ...BOTH.map((who, at) => gate(34 + at * 54, who, !passed.includes(who))),
    words(0, 30, String(aboard), 't26 bold'),
    words(38, 30, 'on board', 't14 soft'),
    lost === 0 ? '' : uncounted(aboard - 1),
  ]);
}

export function turnstilesPicture(scene: TurnstileScene): Html {
  return html`${written(scene)}${ferry(scene)}`;
}
