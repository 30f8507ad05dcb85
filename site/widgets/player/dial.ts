// Dials of a lesson's cluster: one number of its scenario, which the reader may
// change. The run is played again with the number that is chosen.
import { html } from '../../../engine/entry/drawing.ts';
import type { Html } from '../../../engine/entry/drawing.ts';
import type { LessonRun } from '../../client/lesson-run.ts';

export interface Dial {
  /** 'Passengers a second' */
  readonly label: string;
  /** Text of the scenario with one number: 'rate=20/s'. */
  readonly of: string;
  readonly values: readonly number[];
}

function numberOf({ of }: Dial): number {
  return Number(/\d+/.exec(of)?.[0]);
}

/** Throws where the scenario or the values lack what the dial is of. */
export function checkDial(dial: Dial, scenario: string): void {
  if (scenario.split(dial.of).length !== 2) {
    throw new Error(`dial: the scenario has not one "${dial.of}"`);
  }
  if (!dial.values.includes(numberOf(dial))) {
    throw new Error(`dial: no value is the number of "${dial.of}"`);
  }
}

/** Returns the run with another value in its scenario. It waits at its first
 *  event: the one at which the author's waits may be missing. */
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
