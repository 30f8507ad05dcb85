// Seeds: public ones as written, and some derived from a key. The public key
// ships with the page, because a static site can hide nothing; a class's own
// key exists only in its CI.

import { digestOf } from '@clusterwright/engine';
import { HIDDEN } from './hidden-seeds.ts';

export const PUBLIC_KEY = 'ferry';

/** What a verdict says of a key: enough to tell two apart. */
export function keyId(key: string): string {
  return key === PUBLIC_KEY ? 'public' : digestOf(`key ${key}`).slice(0, 8);
}

/** Those that anybody may read. */
export function writtenSeeds(seeds: readonly (number | string)[]): number[] {
  return seeds.filter((seed) => typeof seed === 'number');
}

/** Written seeds as they stand, and derived ones for those that are hidden. */
export function seedsOf(
  seeds: readonly (number | string)[],
  key: string,
  exercise: string,
): string[] {
  return seeds.flatMap((seed) => {
    const [, count] = HIDDEN.exec(String(seed)) ?? [];
    if (count === undefined) return [String(seed)];
    return Array.from({ length: Number(count) }, (_, i) =>
      derivedSeed(key, exercise, i));
  });
}

/** The same key and exercise give the same seed in every host. */
export function derivedSeed(
  key: string,
  exercise: string,
  index: number,
): string {
  return digestOf(`${key}/${exercise}/${index}`);
}
