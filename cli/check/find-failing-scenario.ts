// Searches generated scenarios for one that fails, and shrinks it with
// fast-check so that it is easy to read.

import type { World } from '@clusterwright/grader';
import type { Arbitrary } from 'fast-check';

export interface SearchOptions {
  readonly worlds: Arbitrary<World>;
  readonly count: number;
  /** The random seed for generating scenarios. */
  readonly seed: number;
  /** The maximum number of shrink attempts. 0 disables shrinking. */
  readonly triesMax?: number;
}

/** Returns the failure found in the smallest failing scenario. `shownBy` runs a
 *  scenario and returns its failure, if any. During shrinking, `shownBy` also
 *  receives the failure of the smallest scenario so far. */
export async function smallestWorld<T>(
  { worlds, count, seed, triesMax = 100 }: SearchOptions,
  shownBy: (world: World, before?: T) => Promise<T | undefined>,
): Promise<T | undefined> {
  // An optional package. optional-packages.ts checks that it is installed.
  const { asyncProperty, check } = await import('fast-check');
  let shown: T | undefined;
  let tries = 0;
  const isQuiet = async (world: World): Promise<boolean> => {
    if (shown !== undefined) tries += 1;
    if (tries > triesMax) return true;
    const found = await shownBy(world, shown);
    shown = found ?? shown;
    return found === undefined;
  };
  // An unhandled rejection in the answer under test must not crash the search.
  const ignore = (): void => {};
  process.on('unhandledRejection', ignore);
  try {
    await check(asyncProperty(worlds, isQuiet), {
      seed, numRuns: count, endOnFailure: triesMax === 0,
    });
  } finally {
    process.off('unhandledRejection', ignore);
  }
  return shown;
}
