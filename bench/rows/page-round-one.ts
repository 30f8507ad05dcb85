// Measures the time from clicking Run on a correct solution to the provisional
// verdict, when each scenario has run once. Reports the slowest exercise.

import { exercises, shown } from '../exercise-page.ts';
import type { Row } from '../row.ts';

const BUDGET_MS = 3_000;

async function slowest(): Promise<number> {
  const times: number[] = [];
  for (const { slug, solution } of await exercises()) {
    const { provisional, whole } = await shown(slug, solution);
    times.push(provisional ?? whole);
  }
  return Math.max(...times);
}

export const row: Row = {
  title: 'from the click to the provisional verdict, slowest exercise',
  unit: 'ms',
  ours: slowest,
  opponent: { name: 'aim', measure: () => BUDGET_MS },
  rounds: 3,
};
