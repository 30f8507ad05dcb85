// Holds a learner's scheduler against what a real kube-scheduler decided, for
// each Pod.

import { BudgetExceeded, RealmFault } from '@clusterwright/engine';
import { AskedCluster, SchedulerStopped } from './asked-cluster.ts';
import type { Asked } from './asked-cluster.ts';
import { differenceIn } from './difference.ts';
import type { Difference } from './difference.ts';
import type { RecordedTable } from './recorded-table.ts';
import type { Abilities } from './stages.ts';

export interface TableResult {
  readonly table: string;
  /** Number of Pods about which the learner's scheduler has decided. */
  readonly pods: number;
  readonly differences: readonly Difference[];
  /** Says that the real scheduler was configured to decide in another way. */
  readonly isConfigured: boolean;
  /** Reason for which the learner's code could not go on. */
  readonly ended?: string;
}

export interface TableProgress {
  /** Name of the table that is asked about now. */
  readonly table: string;
  /** Number of tables before it. */
  readonly done: number;
  readonly of: number;
}

const DEFAULT_SCHEDULER = 'default-scheduler';

/** Compares one table after the other, and calls `begins` before each. Ends
 *  with the first in which the learner's code cannot go on. */
export async function compareTables(
  tables: readonly RecordedTable[],
  abilities: Abilities,
  asked: Asked,
  begins: (progress: TableProgress) => void,
): Promise<readonly TableResult[]> {
  const results: TableResult[] = [];
  for (const table of tables) {
    begins({ table: table.table, done: results.length, of: tables.length });
    const result = await compareTable(table, abilities, asked);
    results.push(result);
    if (result.ended !== undefined) break;
  }
  return results;
}

/** Pods of another scheduler's name are placed as they were. */
export async function compareTable(
  table: RecordedTable,
  abilities: Abilities,
  asked: Asked,
): Promise<TableResult> {
  const cluster = new AskedCluster(asked);
  const importances = new Map(table.pods.map(({ pod }) =>
    [pod.metadata.name, pod.spec.priorityClassName ?? '']));
  const importance = (names: readonly string[]): string =>
    names.map((name) => importances.get(name)).sort().join();
  const differences: Difference[] = [];
  const { scheduler } = table;
  const isConfigured =
    typeof scheduler === 'object' && scheduler.config !== undefined;
  let pods = 0;
  try {
    await cluster.begin(table);
    for (const placement of table.pods) {
      const { metadata: { name }, spec } = placement.pod;
      if ((spec.schedulerName ?? DEFAULT_SCHEDULER) !== DEFAULT_SCHEDULER) {
        await cluster.settle(placement, undefined);
        continue;
      }
      const answer = await cluster.ask(placement);
      pods += 1;
      const difference = differenceIn({
        placement, answer, abilities, importance, isConfigured,
        rejectionOn: (nodeName) => cluster.rejectionOf(name, nodeName),
      });
      if (difference !== undefined) differences.push(difference);
      await cluster.settle(placement, answer);
    }
  } catch (error) {
    const isTheirs = error instanceof RealmFault
      || error instanceof BudgetExceeded || error instanceof SchedulerStopped;
    if (!isTheirs) throw error;
    const { message: ended } = error;
    return { table: table.table, pods, differences, isConfigured, ended };
  }
  return { table: table.table, pods, differences, isConfigured };
}

/** Tells whether a table was decided as kube-scheduler did. */
export function isSame({ differences, ended }: TableResult): boolean {
  return differences.length === 0 && ended === undefined;
}
