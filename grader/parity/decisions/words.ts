// Words the results of a comparison. Terminal and page lay these sentences out
// and add none of their own, so that a learner reads the same in both.

import { counted } from '../../base/format-count.ts';
import type { SubmissionError } from '../../sandbox/sandbox.ts';
import { isSame } from './compare.ts';
import type { TableResult } from './compare.ts';
import type { Difference } from './difference.ts';

export interface ComparisonWords {
  /** Counts the tables: '25 of 28 recorded tables as kube-scheduler'. */
  readonly headline: string;
  readonly isAllSame: boolean;
  /** Sums up all tables. Absent if no Pod differs. */
  readonly sum?: SumWords;
  /** Tables that were not decided as kube-scheduler did, in their order. */
  readonly tables: readonly TableWords[];
}

export interface SumWords {
  /** Counts the Pods: '661 of 1 043 Pods as kube-scheduler'. */
  readonly pods: string;
  /** Words that lead to the causes. */
  readonly lead: string;
  /** Names what makes the differences, the most frequent first:
   *  'preemption (17)'. */
  readonly causes: readonly string[];
}

export interface TableWords {
  readonly table: string;
  /** Counts its Pods. Absent if the learner's file decided about none. */
  readonly pods?: string;
  /** Says that the real scheduler was configured, if it was. */
  readonly configured?: string;
  readonly differences: readonly DifferenceWords[];
  /** Says why the learner's file could not go on, if it could not. */
  readonly ended?: string;
}

export interface DifferenceWords {
  readonly pod: string;
  readonly text: string;
}

/** Chooses which differences of a table are told: all, or the first of those
 *  that have the same cause. */
export type Detail = 'each Pod' | 'each cause';

const CONFIGURED = 'kube-scheduler had a configuration of its own here, which '
  + 'your file does not know';

export function comparisonWords(
  results: readonly TableResult[],
  detail: Detail,
): ComparisonWords {
  const others = results.filter((result) => !isSame(result));
  const sum = sumWords(results);
  return {
    headline:
      share(results.length - others.length, results.length, 'recorded table'),
    isAllSame: others.length === 0,
    ...sum === undefined ? {} : { sum },
    tables: others.map((result) => tableWords(result, detail)),
  };
}

/** Says why a file cannot be asked at all, and where. */
export function unfitText(
  { message, where }: Pick<SubmissionError, 'message' | 'where'>,
): string {
  return `${message} ${where ?? ''}`.trim();
}

function share(same: number, all: number, noun: string): string {
  return `${same} of ${counted(all, noun)} as kube-scheduler`;
}

function sumWords(results: readonly TableResult[]): SumWords | undefined {
  const differences = results.flatMap((result) => result.differences);
  if (differences.length === 0) return undefined;
  const all = results.reduce((sum, { pods }) => sum + pods, 0);
  return {
    pods: share(all - differences.length, all, 'Pod'),
    lead: differences.every(({ isBeyond }) => isBeyond)
      ? 'others differ by what the exercise leaves out'
      : 'others differ by',
    causes: byCause(differences).sort((a, b) => b.length - a.length)
      .map((alike) => `${alike[0]!.part} (${alike.length})`),
  };
}

/** Groups differences by their cause, in the order in which causes come. */
function byCause(differences: readonly Difference[]): Difference[][] {
  const parts = new Set(differences.map(({ part }) => part));
  return [...parts].map((part) =>
    differences.filter((each) => each.part === part));
}

function tableWords(
  { table, pods, differences, isConfigured, ended }: TableResult,
  detail: Detail,
): TableWords {
  const groups = detail === 'each Pod'
    ? differences.map((each) => [each]) : byCause(differences);
  return {
    table,
    ...pods === 0
      ? {} : { pods: share(pods - differences.length, pods, 'Pod') },
    ...isConfigured ? { configured: CONFIGURED } : {},
    differences: groups.map(([first, ...others]) =>
      differenceWords(first!, others.length)),
    ...ended === undefined
      ? {} : { ended: `your file could not go on: ${ended}` },
  };
}

function differenceWords(
  { pod, expected, found, why }: Difference,
  others: number,
): DifferenceWords {
  const more = others === 0 ? '' : `; so it is with ${
    counted(others, 'other Pod')}`;
  return {
    pod,
    text: `kube-scheduler: ${expected}, your file: ${found}, since ${why}${
      more}`,
  };
}
