// Holds a learner's scheduler against the recorded tables. This file brings the
// tables along, so the page's worker loads it only when somebody compares.
import {
  ABILITIES, compareTables, comparisonWords, unfitText,
} from '../../grader/parity/decisions/index.ts';
import type {
  ComparisonWords, RecordedTable, TableProgress,
} from '../../grader/parity/decisions/index.ts';
import { SubmissionError } from '../../grader/sandbox/sandbox.ts';
import type { SandboxMaker } from '../../grader/sandbox/sandbox.ts';
import type { Made } from '../workbench/language.ts';
import { hop } from './hop.ts';

const FILES = import.meta.glob<RecordedTable>(
  '/recordings/scheduler/*.json', { eager: true, import: 'default' },
);
const TABLES = Object.keys(FILES).sort().map((path) => FILES[path]!);

export interface Comparison {
  readonly exercise: string;
  readonly made: Made;
  readonly sandboxes: SandboxMaker;
  /** Hears of each table before it is asked about. */
  readonly begins: (progress: TableProgress) => void;
  /** Ends the comparison. The page ignores whatever it gives after that. */
  readonly signal: AbortSignal;
}

/** Asks about every table, in a sandbox of its own. Throws a sentence if the
 *  learner's file does not compile or load. */
export async function compared(
  { exercise, made, sandboxes, begins, signal }: Comparison,
): Promise<ComparisonWords> {
  if (made.error !== undefined) throw new Error(unfitText(made.error));
  const sandbox = await sandboxes.open();
  // Closing the sandbox also ends code that is in an endless loop.
  signal.addEventListener('abort', () => sandbox.close());
  try {
    signal.throwIfAborted();
    await sandbox.load(made.program);
    const results = await compareTables(TABLES, ABILITIES[exercise]!,
      { slot: { realm: () => sandbox.realm() }, hop }, begins);
    return comparisonWords(results, 'each Pod');
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    throw new Error(unfitText(error), { cause: error });
  } finally {
    sandbox.close();
  }
}
