// Finds what our solution did at a moment of a learner's run.
import { stopsOf } from '../../../engine/entry/drawing.ts';
import type { FigureData } from '../figure/figure.ts';
import type { PlayerData } from './data.ts';
import { wrongAt } from './stage.ts';

/** Finds the next deed of the component that both have written, where the
 *  learner's run went wrong; elsewhere the last step until then. */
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
