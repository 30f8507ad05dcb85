// Measures one scheduling cycle with 5,000 nodes, like upstream's
// SchedulingBasic benchmark.
import type { Row } from '../row.ts';
import { SchedulerAlone } from '../scheduler.ts';

const PODS_A_SECOND = 3_400;
const PODS = 2_000;

const scheduler = new SchedulerAlone(5_000);
scheduler.place(PODS);

export const row: Row = {
  title: 'a Pod finds its node among 5,000, without an API server',
  unit: 'us',
  ours: () => scheduler.place(PODS),
  opponent: { name: 'budget', measure: () => 1_000_000 / PODS_A_SECOND },
  promise: 1,
};
