// A dial is a slider that lets the reader change one number in a lesson's
// scenario, which is then simulated again.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { LessonRun } from '../../client/lesson-run.ts';

export interface Dial {
  /** The slider's label, such as 'Passengers a second' for a request rate. */
  readonly label: string;
  /** The substring of the scenario script that contains the number to change,
   *  such as 'rate=20/s'. */
  readonly of: string;
  readonly values: readonly number[];
}

function numberOf({ of }: Dial): number {
  return Number(/\d+/.exec(of)?.[0]);
}

/** Validates a parameter slider. Throws unless `dial.of` occurs exactly once in
 *  the scenario and the number in it is one of `dial.values`. */
export function checkDial(dial: Dial, scenario: string): void {
  if (scenario.split(dial.of).length !== 2) {
    throw new Error(`dial: the scenario has not one "${dial.of}"`);
  }
  if (!dial.values.includes(numberOf(dial))) {
    throw new Error(`dial: no value is the number of "${dial.of}"`);
  }
}

/** Returns a copy of a lesson's simulation settings, with the number that the
 *  slider `dial` controls set to `value`. Clears `pauseAt`, because the event
 *  to pause at may not occur with the new value. */
export function dialled(run: LessonRun, dial: Dial, value: number): LessonRun {
  const of = dial.of.replace(/\d+/, String(value));
  return {
    ...run, pauseAt: '', dial: { ...dial, of },
    scenario: run.scenario.replace(dial.of, () => of),
  };
}

export function dialView(dial: Dial): Html {
  const { label, values } = dial;
  const value = numberOf(dial);
  return html`<label class="dial"><span>${label}</span><input type="range"
    min="0" max="${values.length - 1}" value="${values.indexOf(value)}" disabled
    aria-valuetext="${value}"><b aria-hidden="true">${value}</b></label>`;
}
