// Keeps the runs of our own solution in made-up worlds. Everybody's answer is
// held against the same ones, so each is played once.

import type { ScenarioSpec } from '../exercise/exercise.ts';
import type { Played } from '../outcomes/index.ts';
import type { TrialSpec } from './trial.ts';

/** Runs by scenario, and by the seed of the made-up world. */
const SOLVED = new WeakMap<ScenarioSpec, Map<string, Promise<Played>>>();

/** Plays it by `play` unless it is known. */
export function solved(
  { scenario, seed }: TrialSpec, play: () => Promise<Played>,
): Promise<Played> {
  const bySeed = SOLVED.get(scenario) ?? new Map<string, Promise<Played>>();
  SOLVED.set(scenario, bySeed);
  const played = bySeed.get(seed) ?? play();
  bySeed.set(seed, played);
  return played;
}
