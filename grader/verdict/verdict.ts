// The verdict: one JSON, the same bytes from page, runner and CI. It holds no
// URL, no wall time and no path; writers make those.

import type { JournalEntry, Millis } from '@clusterwright/engine';
import type { Story } from '../kit/check.ts';

/** Readers accept this version and the one before. */
export const VERDICT_VERSION = 1;

export type Status = 'pass' | 'fail' | 'error';
export type CheckStatus = Status | 'not-run';
export type ErrorKind =
  'compile' | 'load' | 'budget' | 'deadline' | 'crash' | 'grader';

/** Where a run can be looked at again. */
export interface Replay {
  readonly exercise: string;
  readonly scenario: string;
  readonly seed: string;
  /** The list of choices; empty for the order of sending. */
  readonly ordering: readonly number[];
  /** One entry before the first wrong step. */
  readonly at: Millis;
  /** Of the submitted files. */
  readonly codeDigest: string;
}

export interface Step {
  /** Virtual time. */
  readonly at: Millis;
  /** In the learner's journal, counted from the run's beginning. */
  readonly index: number;
  /** The entry's one-line text. */
  readonly text: string;
}

/** One row of the two timelines side by side. */
export interface PairedStep {
  readonly at: Millis;
  readonly actor: string;
  /** Absent where only the other run has it. */
  readonly yours?: string;
  readonly reference?: string;
  /** When that run did the same, if it did so at another time than `at`. */
  readonly yoursAt?: Millis;
  readonly referenceAt?: Millis;
  readonly isEqual: boolean;
  /** At most one row is. Of what came too late or never, `at` is when it was
   *  due, and `yours` is absent. */
  readonly isFirstWrong: boolean;
  /** Of the journal entry. */
  readonly kind?: JournalEntry['kind'];
}

/** A line of the learner's file, and what it had in hand. */
export interface Lens {
  readonly line: number;
  /** What stands there. */
  readonly code: string;
  /** Virtual time. */
  readonly at: Millis;
  readonly values: readonly { readonly name: string; readonly value: string }[];
  /** What it returned. */
  readonly result?: string;
  /** A second line that explains the first. */
  readonly other?: OtherLine;
}

/** Where the function was called that the line stands in, or a line of one that
 *  it called itself. */
export interface OtherLine {
  readonly line: number;
  readonly code: string;
  readonly isCaller: boolean;
  /** What it returned. */
  readonly result?: string;
}

export interface CheckResult {
  readonly id: string;
  readonly sentence: string;
  readonly points: number;
  readonly pointsMax: number;
  readonly status: CheckStatus;
  /** 'expected … | at … | look: …' in one line; empty on a pass. */
  readonly message: string;
  readonly expected?: string;
  readonly happened?: string;
  readonly look?: string;
  /** Virtual time of the first wrong step, or of its absence. */
  readonly at?: Millis;
  /** It is about what the learner's function answered when it was asked, and
   *  no moment of the run shows it. */
  readonly isAnswer?: boolean;
  readonly firstWrongStep?: Step;
  readonly paired?: readonly PairedStep[];
  /** The learner's line that led there. */
  readonly lens?: Lens;
  /** What happened, where the exercise's page does not say it. */
  readonly world?: Story;
  readonly replay?: Replay;
  /** "passed 412 of 420 orderings" and the like. */
  readonly tried: { readonly passed: number; readonly of: number };
}

export interface GateResult {
  readonly id:
    | 'loads' | 'uses-only-context' | 'stays-in-budget'
    | 'no-unhandled-error' | 'earlier-stages-hold' | 'same-seed-same-digest';
  readonly status: CheckStatus;
  readonly message: string;
}

export interface BudgetUse {
  readonly name: 'time' | 'requests' | 'turns';
  readonly used: number;
  readonly limit: number;
}

/** An error that the learner's function ended with. It was called again. */
export interface Thrown {
  /** Virtual time of the first. */
  readonly at: Millis;
  /** 'oops (keep-one.ts:5)' */
  readonly message: string;
  readonly times: number;
}

export interface Verdict {
  readonly version: typeof VERDICT_VERSION;
  readonly exercise: string;
  readonly engine: string;
  /** Which key the derived seeds came from; 'public' on the page. */
  readonly keyId: string;
  readonly status: Status;
  readonly points: number;
  readonly pointsMax: number;
  readonly gates: readonly GateResult[];
  /** The liveness check that must hold somewhere, and whether it did. */
  readonly witness: { readonly check: string; readonly held: boolean };
  readonly checks: readonly CheckResult[];
  /** How many were played, over scenarios, seeds and orderings. No check is
   *  asked in all of them. */
  readonly runs: number;
  readonly error?: {
    readonly kind: ErrorKind;
    readonly message: string;
    /** The learner's file and line, where known. */
    readonly where?: string;
  };
  /** In the run shown; where all pass, in any. */
  readonly thrown?: Thrown;
  /** What the component logged in the run shown, cut at a stated length. */
  readonly logs: {
    readonly lines: readonly string[];
    readonly cutAt?: number;
  };
  /** The largest use in any run. */
  readonly budgets: readonly BudgetUse[];
  /** Over the digests of all runs, in order. */
  readonly digest: string;
}

/** Told while judging, so that a page shows results as they come. */
export interface Progress {
  readonly done: number;
  readonly of: number;
  readonly scenario: string;
  readonly seed: string;
  /** Checks that have failed so far. */
  readonly failed: readonly string[];
}

/** The check that failed first, in declared order. */
export function firstFailed(
  { checks }: Pick<Verdict, 'checks'>,
): CheckResult | undefined {
  return checks.find(({ status }) => status === 'fail' || status === 'error');
}

/** What has to be mended first, which a hint is about: the first failed check
 *  or, where no check was asked, the kind of the error or the closed gate. */
export function firstTrouble(
  verdict: Pick<Verdict, 'checks' | 'error' | 'gates'>,
): Pick<CheckResult, 'id' | 'replay'> | undefined {
  const { error, gates } = verdict;
  return firstFailed(verdict)
    ?? (error === undefined ? undefined : { id: error.kind })
    ?? gates.find(({ status }) => status === 'fail');
}

/** The check that has to hold in some run before others are judged: most of
 *  them hold for a file that does nothing. Undefined if it is not awaited. */
export function awaitedCheck(
  { checks, witness, gates, error }: Verdict,
): CheckResult | undefined {
  const isStopped = error !== undefined || witness.held
    || gates.some(({ status }) => status === 'fail');
  // Those that were asked say by themselves what they lack.
  const isWaiting = checks.some(({ status, message }) =>
    status === 'not-run' && message === '');
  return isStopped || !isWaiting ? undefined
    : checks.find(({ id }) => id === witness.check);
}

/** At most so many of the lines, of equal texts the first. */
export function firstLogs({ lines }: Verdict['logs'], most: number): string[] {
  const seen = new Map<string, string>();
  for (const line of lines) {
    const text = line.slice(line.indexOf(' '));
    if (!seen.has(text)) seen.set(text, line);
  }
  return [...seen.values()].slice(0, most);
}
