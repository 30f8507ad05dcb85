// Class results as a table: one row per learner, with a column per exercise and
// the total.

import type { Graded } from './graded.ts';
import { totalOf } from './test-results.ts';

export interface ClassRow {
  readonly submission: string;
  /** The result for each exercise, in column order. */
  readonly cells: readonly (Graded | undefined)[];
  readonly points: number;
  readonly pointsMax: number;
}

export interface ClassTable {
  readonly exercises: readonly string[];
  readonly rows: readonly ClassRow[];
}

/** Builds the table, with rows and columns in order of first appearance. */
export function tableOf(all: readonly Graded[]): ClassTable {
  const exercises = [...new Set(all.map(({ verdict }) => verdict.exercise))];
  const byName = grouped(all, ({ submission }) => submission);
  const rows = [...byName].map(([submission, own]) => ({
    submission,
    cells: exercises.map((slug) =>
      own.find(({ verdict }) => verdict.exercise === slug)),
    ...totalOf(own.map(({ verdict }) => verdict)),
  }));
  return { exercises, rows };
}

/** Groups items by key, with the groups in order of first appearance. */
export function grouped<T, K>(
  all: readonly T[], keyOf: (one: T) => K,
): ReadonlyMap<K, readonly T[]> {
  const groups = new Map<K, T[]>();
  for (const one of all) {
    const key = keyOf(one);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [one]);
    else group.push(one);
  }
  return groups;
}
