// Runs the reference solution and another answer in the same scenario with the
// same seed, and compares the user-visible cluster state that each produces.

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

/** A scenario in which an answer's run (`other`) differs from the
 *  solution's. */
export interface Divergence {
  /** The scenario that was compared, without any kubectl steps that got
   *  different responses in the solution's run and the other answer's. */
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

/** Extra seeds for confirming that an answer differs from the solution. A race
 *  can make two correct answers differ with one seed, but rarely with all of
 *  them. */
const CONFIRMING = ['2', '3', '4'];

/** Returns how an answer's run differs from the solution's in the scenario
 *  `world`, or undefined if they match or differ only with some seeds. */
export async function apartIn(
  world: World, seed: string, players: Players,
): Promise<Divergence | undefined> {
  const found = await apartWith(world, seed, players);
  if (found === undefined) return undefined;
  // A race rarely leaves an object permanently missing from one run, so one
  // more seed is enough to confirm such a difference.
  const isPlain = found.differences.length === 0 || found.differences
    .some(({ isAtEnd, path }) => isAtEnd && path.length === 0);
  const others = CONFIRMING.filter((each) => each !== seed);
  for (const other of isPlain ? others.slice(0, 1) : others) {
    if (await apartWith(world, other, players) === undefined) return undefined;
  }
  return found;
}

/** Compares an answer with the solution, using one seed. A kubectl step that
 *  gets different responses in their runs would make them diverge by itself, so
 *  such steps are removed and both are run again. */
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

/** Returns the differences between the run results `a` and `b` that count in
 *  this scenario: all of them, or only those that last to the end. */
export function differencesIn(
  { outcome = 'always' }: Pick<World, 'outcome'>, a: Outcome, b: Outcome,
): readonly Difference[] {
  const all = compare(a, b);
  return outcome === 'always' ? all : all.filter(({ isAtEnd }) => isAtEnd);
}
