// Measures the time from clicking Run until a failed check is shown with its
// explanation. Reports the 95th percentile across the starter code and the
// known wrong answers of all exercises.

import { exercises, shown } from '../exercise-page.ts';
import type { Row } from '../row.ts';

const BUDGET_MS = 1_000;
const SHARE = 0.95;

async function slowest(): Promise<number> {
  const times: number[] = [];
  for (const { slug, starter, nearMisses } of await exercises()) {
    const misses = [...nearMisses.values()].map(({ text }) => text);
    for (const text of [starter, ...misses]) {
      const { failed } = await shown(slug, text);
      if (failed === undefined) throw new Error(`${slug}: no check failed`);
      times.push(failed);
    }
  }
  times.sort((a, b) => a - b);
  return times[Math.ceil(times.length * SHARE) - 1]!;
}

export const row: Row = {
  title: 'from the click to the first failed check, in 95 of 100 runs',
  unit: 'ms',
  ours: slowest,
  opponent: { name: 'aim', measure: () => BUDGET_MS },
  rounds: 1,
};
