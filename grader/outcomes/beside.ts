// Two answers to an exercise, played in the same world with the same seed, and
// what users can see of the two clusters beside each other.

import type { World } from '../exercise/exercise.ts';
import { compare } from './compare.ts';
import type { Difference } from './compare.ts';
import { otherAnswers } from './outcome.ts';
import type { Outcome } from './outcome.ts';

export interface Played {
  readonly outcome: Outcome;
  /** Why it ended early, if it did. */
  readonly ended?: string;
}

/** Two runs that differ. */
export interface Apart {
  /** As both were played. */
  readonly world: World;
  readonly solution: Played;
  readonly other: Played;
  /** None where only one of them ended early. */
  readonly differences: readonly Difference[];
  /** Less than the world, if less leads to the first difference. */
  readonly needed?: World;
}

/** Plays one answer. */
export type Play = (world: World, seed: string) => Promise<Played>;

export interface Players {
  readonly solution: Play;
  readonly other: Play;
}

/** Further seeds that have to show a difference, too. A race can make two right
 *  answers differ with one seed, but hardly with all. */
const CONFIRMING = ['2', '3', '4'];

/** Undefined: nobody could tell them from each other in this world, or only
 *  with some seeds. */
export async function apartIn(
  world: World, seed: string, players: Players,
): Promise<Apart | undefined> {
  const found = await apartWith(world, seed, players);
  if (found === undefined) return undefined;
  // Races make something late, or other; hardly ever is it missing for good.
  const isPlain = found.differences.length === 0 || found.differences
    .some(({ isAtEnd, path }) => isAtEnd && path.length === 0);
  const others = CONFIRMING.filter((each) => each !== seed);
  for (const other of isPlain ? others.slice(0, 1) : others) {
    if (await apartWith(world, other, players) === undefined) return undefined;
  }
  return found;
}

/** People who are answered otherwise do something else from then on. So what
 *  they did is left out, all at once, and both are played again. */
export async function apartWith(
  world: World, seed: string, players: Players,
): Promise<Apart | undefined> {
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

/** Of what this world is compared by. */
export function differencesIn(
  { outcome = 'always' }: Pick<World, 'outcome'>, a: Outcome, b: Outcome,
): readonly Difference[] {
  const all = compare(a, b);
  return outcome === 'always' ? all : all.filter(({ isAtEnd }) => isAtEnd);
}
