// Measures the time from clicking Run on a correct solution to the final
// verdict. The target is 5 s, or 10 s for the largest exercise. Reports the
// worst exercise, with its time scaled to the 5 s target.

import { exercises, shown } from '../exercise-page.ts';
import type { Row } from '../row.ts';

const BUDGET_MS = 5_000;
const LARGEST_FACTOR = 2;

async function slowest(): Promise<number> {
  const times: number[] = [];
  for (const { slug, solution } of await exercises()) {
    times.push((await shown(slug, solution)).whole);
  }
  times.sort((a, b) => a - b);
  const largest = times.pop()!;
  return Math.max(...times, largest / LARGEST_FACTOR);
}

export const row: Row = {
  title: 'from the click to the whole verdict, the slowest for its aim',
  unit: 'ms',
  ours: slowest,
  opponent: { name: 'aim', measure: () => BUDGET_MS },
  rounds: 3,
};
