// Measures the scheduler's memory for 5,000 nodes and 50,000 Pods, including
// the API objects: the growth of the heap, read after garbage collection.

import { heapBytes } from '../heap.ts';
import type { Row } from '../row.ts';
import { SchedulerAlone } from '../scheduler.ts';

const PODS = 50_000;
const BUDGET_BYTES = 500_000_000;

export const row: Row = {
  title: 'a scheduler that knows 5,000 nodes with 50,000 Pods',
  unit: 'bytes',
  ours() {
    const before = heapBytes();
    const scheduler = new SchedulerAlone(5_000);
    scheduler.place(PODS);
    const kept = heapBytes() - before;
    // Keeps the scheduler from being garbage-collected before the measurement.
    scheduler.place(1);
    return kept;
  },
  opponent: { name: 'budget', measure: () => BUDGET_BYTES },
  rounds: 1,
  promise: 1,
};
