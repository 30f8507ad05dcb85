// Compares a learner's scheduler with the recorded decisions of a real one.
export type { SchedulerSetup } from './asked-cluster.ts';
export { compareTable, compareTables, isSame } from './compare.ts';
export type { TableProgress, TableResult } from './compare.ts';
export type { Difference } from './difference.ts';
export type { RecordedTable } from './recorded-table.ts';
export { ABILITIES } from './stages.ts';
export type { Abilities } from './stages.ts';
export { comparisonWords, unfitText } from './words.ts';
export type { ComparisonWords, SumWords, TableWords } from './words.ts';
