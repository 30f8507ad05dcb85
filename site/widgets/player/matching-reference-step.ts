// Finds the step of the reference solution's run that corresponds to a step of
// the learner's run.
import { stopsOf } from '../../../engine/entry/drawing.ts';
import type { FigureData } from '../figure/figure-data.ts';
import type { PlayerData } from './data.ts';
import { wrongAt } from './stage.ts';

/** Returns which step of the reference solution's run to show. When the
 *  learner's run is at its first mistake, that is the reference solution's next
 *  action. Otherwise, it is the reference run's latest step as of the same
 *  time. */
export function besideStep(
  data: PlayerData, beside: FigureData, step: number,
): number {
  const stops = stopsOf(data);
  const now = stops[step]?.at ?? data.from;
  const wrong = wrongAt(data, step);
  const since = wrong === 'step' ? stops[step - 1]?.at ?? data.from : now;
  const deed = wrong === undefined ? -1 : beside.steps
    .findIndex(({ t, who, travel }) => (
      t > since && who === data.figure.yours && travel !== 'hears'));
  return deed !== -1 ? deed
    : Math.max(0, beside.steps.findLastIndex(({ t }) => t <= now));
}
