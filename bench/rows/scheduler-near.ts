// Measures scheduling of Pods with required Pod affinity on 5,000 nodes, like
// upstream's SchedulingPodAffinity benchmark.
import type { Row } from '../row.ts';
import { BESIDE_BLUE, SchedulerAlone } from '../scheduler.ts';

const PODS_A_SECOND = 700;
const PODS = 1_000;

const scheduler = new SchedulerAlone(5_000, BESIDE_BLUE);
scheduler.place(5 * PODS);

export const row: Row = {
  title: 'the same for Pods that have to be near others',
  unit: 'us',
  ours: () => scheduler.place(PODS),
  opponent: { name: 'budget', measure: () => 1_000_000 / PODS_A_SECOND },
  promise: 1,
};
