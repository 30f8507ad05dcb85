// Draws the API server's request pipeline as a corridor that ends at etcd, with
// a barrier for each stage. The barriers that the request has passed are open.
// A sheet of paper marks where the request stopped.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { Guard } from '../../../engine/index.ts';
import { sheet } from '../../art/arrows.ts';
import { person } from '../../art/component-icons.ts';
import {
  box, disc, IDLE, INK, path, SUNKEN, SURFACE, TROUBLE,
} from '../../art/svg.ts';
import { deedOf, GUARDS, POSTS, refuserOf } from './captions.ts';
import type { Visit } from './request-result.ts';

type State = 'idle' | 'passed' | 'refuses';

const COLOURS: Readonly<Record<State, string>> = {
  idle: IDLE, passed: INK, refuses: TROUBLE,
};
const FLOOR = 78;
/** Each pipeline stage is drawn as a boom barrier. This is the pivot point of
 *  its arm. */
const HINGE = [78, 56] as const;

function barrier(state: State): Html {
  const [x, y] = HINGE;
  const colour = COLOURS[state];
  const arm = state === 'passed' ? `M${x} ${y}l-12 -48` : `M${x} ${y}h-50`;
  return html`${[
    path(`M${x} ${y}V${FLOOR}`, { stroke: colour, width: 5 }),
    path(arm, { stroke: colour, width: 8, isRound: true }),
    path(arm, { stroke: SURFACE, width: 4, dash: '7 9' }),
    disc(x, y, 5.5, { fill: colour }),
  ]}`;
}

/** Draws etcd with the double border that marks stored state in all figures. */
function store(state: State): Html {
  const stroke = COLOURS[state];
  return html`${[
    box(30, 18, 76, FLOOR - 18, { fill: SUNKEN, stroke, round: 4 }),
    box(34, 22, 68, FLOOR - 26, { stroke, width: 1, round: 2 }),
    state === 'passed' ? sheet(68, 48) : '',
  ]}`;
}

function guardAt(state: State): Html {
  const doing = state === 'idle' ? 'nothing' : 'acts';
  return html`${person(102, FLOOR, { doing })}${barrier(state)}`;
}

/** Draws one pipeline stage. `hasSheet` is true if the request, drawn as a
 *  sheet of paper, is waiting at this stage. */
function postView(
  guard: Guard, state: State, hasSheet: boolean, did: string,
): Html {
  const { name, asks } = POSTS[guard];
  return html`<li class="post ${state}"><svg viewBox="0 0 124 ${FLOOR}"
    aria-hidden="true">${guard === 'store' ? store(state) : guardAt(state)}${
    hasSheet && sheet(12, FLOOR - 16, state === 'refuses' ? TROUBLE : INK)
  }</svg><b>${name}</b><span class="asks">${asks}</span><span class="did">${
    did}</span></li>`;
}

/** Draws the pipeline. `reached` is the number of stages that have handled the
 *  request. */
export function corridorView(visit: Visit, reached: number): Html {
  const refuser = refuserOf(visit);
  const isOver = reached > visit.passed.length;
  return html`${GUARDS.map((guard, place) => {
    if (place >= reached) {
      const isNext = place === reached && !isOver;
      return postView(guard, 'idle', isNext, isOver ? 'not asked' : '');
    }
    return guard === refuser
      ? postView(guard, 'refuses', true, `no: ${visit.code}`)
      : postView(guard, 'passed', false, deedOf(visit, guard));
  })}`;
}

/** Counts the stages that handle a request, including the one that rejects
 *  it. */
export function stopsOf({ passed }: Visit): number {
  return Math.min(passed.length + 1, GUARDS.length);
}
