// The small parts of a player that change with every step.
import { stopsOf, timeText } from '../../../engine/entry/drawing.ts';
import type { MistakeKind } from '../figure/caption-view.ts';
import type { PlayerData } from './data.ts';

export function stepText(data: PlayerData, step: number): string {
  const at = stopsOf(data)[step]?.at ?? data.from;
  return `${timeText(at - data.from)}, step ${step + 1} of `
    + data.events.length;
}

/** The step at which a learner's run first went wrong, if it is marked. */
export function wrongStep(
  { events, firstWrong, wrongAt }: PlayerData,
): number | undefined {
  const named = events.findIndex(({ index }) => index === firstWrong);
  if (named !== -1) return named;
  if (wrongAt === undefined) return undefined;
  return Math.max(0, events.findLastIndex(({ arrives }) => arrives <= wrongAt));
}

/** Tells what is wrong at a step: the step itself, or that one is missing after
 *  it. */
export function wrongAt(
  data: PlayerData, step: number,
): MistakeKind | undefined {
  if (wrongStep(data) !== step) return undefined;
  const isNamed = data.events[step]?.index === data.firstWrong;
  return isNamed ? 'step' : 'missing';
}

/** The objects that have states, in order of appearance. */
export function objectsOf({ states }: PlayerData): string[] {
  return [...new Set(states.map(({ object }) => object))];
}

/** The object that a step is about, or the first that has states. */
export function objectAt(data: PlayerData, step: number): string {
  const objects = objectsOf(data);
  const object = data.events[step]?.object ?? '';
  return objects.includes(object) ? object : objects[0] ?? '';
}
