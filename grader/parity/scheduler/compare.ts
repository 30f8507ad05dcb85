// Compares a learner's scheduler with the recorded decisions of a real
// kube-scheduler, Pod by Pod.

import { BudgetExceeded, RealmFault } from '@clusterwright/engine';
import { ReplayCluster, SchedulerStopped } from './replay-cluster.ts';
import type { SchedulerSetup } from './replay-cluster.ts';
import { differenceIn } from './explain-difference.ts';
import type { Difference } from './explain-difference.ts';
import type { RecordedTable } from './recorded-decisions.ts';
import type { Abilities } from './plugins-by-exercise.ts';

export interface TableResult {
  readonly table: string;
  /** The number of Pods that the learner's scheduler was asked to place. */
  readonly pods: number;
  readonly differences: readonly Difference[];
  /** Whether the recorded scheduler had a non-default configuration. */
  readonly isConfigured: boolean;
  /** The error that stopped the learner's code, if any. */
  readonly ended?: string;
}

export interface TableProgress {
  /** The name of the table (one recording of kube-scheduler) being compared. */
  readonly table: string;
  /** The number of recordings already compared. */
  readonly done: number;
  readonly of: number;
}

const DEFAULT_SCHEDULER = 'default-scheduler';

/** Compares the learner's scheduler with each table (a recording of
 *  kube-scheduler) in order, calling `begins` before each. Stops after the
 *  first table in which the learner's code fails. */
export async function compareTables(
  tables: readonly RecordedTable[],
  abilities: Abilities,
  asked: SchedulerSetup,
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

/** Compares the learner's scheduler with one recording of kube-scheduler. Pods
 *  with another `schedulerName` are placed as recorded. */
export async function compareTable(
  table: RecordedTable,
  abilities: Abilities,
  asked: SchedulerSetup,
): Promise<TableResult> {
  const cluster = new ReplayCluster(asked);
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

/** Whether the learner's scheduler made the same decisions as kube-scheduler
 *  throughout one recording. */
export function isSame({ differences, ended }: TableResult): boolean {
  return differences.length === 0 && ended === undefined;
}
