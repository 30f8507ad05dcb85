// Compares a learner's scheduler with the recorded decisions of a real one.
export type { SchedulerSetup } from './replay-cluster.ts';
export { compareTable, compareTables, isSame } from './compare.ts';
export type { TableProgress, TableResult } from './compare.ts';
export type { Difference } from './explain-difference.ts';
export type { RecordedTable } from './recorded-decisions.ts';
export { ABILITIES } from './plugins-by-exercise.ts';
export type { Abilities } from './plugins-by-exercise.ts';
export { comparisonWords, unfitText } from './messages.ts';
export type { ComparisonWords, SumWords, TableWords } from './messages.ts';
