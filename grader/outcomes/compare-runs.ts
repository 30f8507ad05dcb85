// Runs the solution and another answer in the same scenario with the same seed,
// and compares the user-visible state of the two clusters.

import type { World } from '../exercise/exercise.ts';
import { compare } from './compare.ts';
import type { Difference } from './compare.ts';
import { otherAnswers } from './outcome.ts';
import type { Outcome } from './outcome.ts';

export interface RunResult {
  readonly outcome: Outcome;
  /** The reason the run ended early, if it did. */
  readonly ended?: string;
}

/** Two runs that differ. */
export interface Divergence {
  /** The scenario as both runs actually executed it. */
  readonly world: World;
  readonly solution: RunResult;
  readonly other: RunResult;
  /** The differences in cluster state. This can be empty if the only difference
   *  is that `other` ended early. */
  readonly differences: readonly Difference[];
  /** A minimized scenario that still reproduces the first difference. */
  readonly needed?: World;
}

/** Runs one answer in a scenario with the given seed. */
export type Play = (world: World, seed: string) => Promise<RunResult>;

export interface Players {
  readonly solution: Play;
  readonly other: Play;
}

/** Extra seeds that must also show a difference. A race can make two correct
 *  answers differ with one seed, but rarely with all of them. */
const CONFIRMING = ['2', '3', '4'];

/** Returns how the two answers differ, or undefined if they match in this
 *  scenario or differ only with some seeds. */
export async function apartIn(
  world: World, seed: string, players: Players,
): Promise<Divergence | undefined> {
  const found = await apartWith(world, seed, players);
  if (found === undefined) return undefined;
  // A race rarely leaves an object missing permanently, so one more seed is
  // enough to confirm such a difference.
  const isPlain = found.differences.length === 0 || found.differences
    .some(({ isAtEnd, path }) => isAtEnd && path.length === 0);
  const others = CONFIRMING.filter((each) => each !== seed);
  for (const other of isPlain ? others.slice(0, 1) : others) {
    if (await apartWith(world, other, players) === undefined) return undefined;
  }
  return found;
}

/** Compares the two answers with one seed. If a kubectl command got different
 *  responses in the two runs, the runs would diverge for that reason alone. So
 *  all such commands are removed, and both answers are run again. */
export async function apartWith(
  world: World, seed: string, players: Players,
): Promise<Divergence | undefined> {
  const solution = await players.solution(world, seed);
  const other = await players.other(world, seed);
  const seconds = otherAnswers(solution.outcome, other.outcome);
  const steps = world.steps.filter((step) =>
    !seconds.some((second) => step.startsWith(`at ${second}s kubectl `)));
  if (steps.length < world.steps.length) {
    return apartWith({ ...world, steps }, seed, players);
  }
  const isEnded = other.ended !== undefined && solution.ended === undefined;
  const differences = differencesIn(world, solution.outcome, other.outcome);
  return isEnded || differences.length > 0
    ? { world, solution, other, differences } : undefined;
}

/** Returns the differences that count in this scenario: all of them, or only
 *  those that last to the end. */
export function differencesIn(
  { outcome = 'always' }: Pick<World, 'outcome'>, a: Outcome, b: Outcome,
): readonly Difference[] {
  const all = compare(a, b);
  return outcome === 'always' ? all : all.filter(({ isAtEnd }) => isAtEnd);
}
