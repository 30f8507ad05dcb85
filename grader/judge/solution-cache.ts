// Caches the reference solution's runs in generated scenarios. Every submission
// is compared with the same runs, so each run is simulated only once.

import type { ScenarioSpec } from '../exercise/exercise.ts';
import type { RunResult } from '../outcomes/index.ts';
import type { TrialSpec } from './trial.ts';

/** Cached runs by scenario, then by seed. */
const SOLVED = new WeakMap<ScenarioSpec, Map<string, Promise<RunResult>>>();

/** Returns the cached run for a scenario and seed, calling `play` on a cache
 *  miss. */
export function solved(
  { scenario, seed }: TrialSpec, play: () => Promise<RunResult>,
): Promise<RunResult> {
  const bySeed = SOLVED.get(scenario) ?? new Map<string, Promise<RunResult>>();
  SOLVED.set(scenario, bySeed);
  const played = bySeed.get(seed) ?? play();
  bySeed.set(seed, played);
  return played;
}
