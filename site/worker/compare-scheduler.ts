// Compares a learner's scheduler with decisions recorded from a real one. This
// file bundles the recordings, so the worker loads it only on demand.
import {
  ABILITIES, compareTables, comparisonWords, unfitText,
} from '../../grader/parity/scheduler/index.ts';
import type {
  ComparisonWords, RecordedTable, TableProgress,
} from '../../grader/parity/scheduler/index.ts';
import { SubmissionError } from '../../grader/sandbox/sandbox.ts';
import type { SandboxMaker } from '../../grader/sandbox/sandbox.ts';
import type { Made } from '../workbench/language.ts';
import { hop } from './yield-to-event-loop.ts';

const FILES = import.meta.glob<RecordedTable>(
  '/recordings/scheduler/*.json', { eager: true, import: 'default' },
);
const TABLES = Object.keys(FILES).sort().map((path) => FILES[path]!);

export interface Comparison {
  readonly exercise: string;
  readonly made: Made;
  readonly sandboxes: SandboxMaker;
  /** Called before each table of recorded decisions is compared. */
  readonly begins: (progress: TableProgress) => void;
  /** Aborts the comparison. The page ignores any result after that. */
  readonly signal: AbortSignal;
}

/** Runs the learner's scheduler in its own sandbox against all recorded
 *  decisions of a real scheduler. Throws with a user-facing message if the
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
