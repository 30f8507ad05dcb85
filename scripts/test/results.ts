// What a job of the test runner returns, and how to read that from the JSON
// reports of Node's test runner and of Playwright.
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import { ROOT } from '../say.mjs';

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export interface Failure {
  /** File and line of a test. */
  readonly place?: string;
  readonly name?: string;
  /** The error message, which may have several lines. */
  readonly error?: string;
}

/** Wall time of one test file or one exercise. */
export interface Timing {
  readonly name: string;
  readonly ms: number;
}

/** Something that did not run, and why. */
export interface Skip {
  readonly name: string;
  readonly reason: string;
}

export interface Result extends Counts {
  /** The individual failures. Empty if the job failed as a whole. */
  readonly failures?: readonly Failure[];
  readonly timings?: readonly Timing[];
  readonly skips?: readonly Skip[];
  /** The input hashes to store, by check name. Null removes the hash of a check
   *  that failed. */
  readonly keys?: Readonly<Record<string, string | null>>;
  /** What the job printed. It is shown if the job failed. */
  readonly output?: string;
}

/** How a process ended. */
export interface Exit {
  readonly code: number;
  readonly output: string;
}

export const NOTHING: Counts = { passed: 0, failed: 0, skipped: 0 };

export function failedBy(failure: Failure): Result {
  return { ...NOTHING, failed: 1, failures: [failure] };
}

/** Builds the result of a command that runs no tests, such as a build. */
export function commandResult({ code, output }: Exit): Result {
  return { ...NOTHING, failed: code === 0 ? 0 : 1, output };
}

/** Reads a JSON report. Returns undefined if the process never wrote it. */
function readReport<T>(path: string): T | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as T;
  } catch {
    return undefined;
  }
}

/** A process that exits with an error has failed, whatever its report says. */
function withExit(result: Result | undefined, { code, output }: Exit): Result {
  if (result !== undefined && (code === 0 || result.failed > 0)) {
    return { ...result, output };
  }
  const last = (pattern: RegExp): string | undefined =>
    [...output.matchAll(pattern)].at(-1)?.[1];
  const place = result === undefined ? last(/^running (.+)$/gm) : undefined;
  const cause = last(/^(\w*Error\b.*)$/gm);
  const error = `exited ${result === undefined ? 'early ' : ''}with code ${
    code}${cause === undefined ? '' : `: ${cause}`}`;
  return {
    ...NOTHING, ...result, keys: {}, output,
    failed: 1, failures: [{ place, error }],
  };
}

/** Reads a report that is already a Result, as tests/reporter.mjs writes it. */
export function reportedResult(exit: Exit, path: string): Result {
  return withExit(readReport<Result>(path), exit);
}

export interface BrowserTest extends Failure {
  readonly file: string;
  readonly name: string;
  readonly status: 'passed' | 'failed' | 'skipped';
  readonly ms: number;
}

/** A test that passes only when it is retried counts as failed. */
const STATUSES = {
  expected: 'passed', unexpected: 'failed', flaky: 'failed', skipped: 'skipped',
} as const;

function testsIn(suite: JSONReportSuite, folder: string): BrowserTest[] {
  const own = suite.specs.flatMap(({ title, file, line, tests }) => {
    const path = relative(ROOT, join(folder, file));
    return tests.map(({ status, results }) => ({
      file: path, place: `${path}:${line}`, name: title,
      status: STATUSES[status],
      error: results.find(({ error }) => error)?.error?.message,
      ms: results.reduce((total, { duration }) => total + duration, 0),
    }));
  });
  const nested = suite.suites ?? [];
  return [...own, ...nested.flatMap((each) => testsIn(each, folder))];
}

/** Reads Playwright's JSON report. */
export function browserResult(
  exit: Exit, path: string,
): Result & { readonly tests: readonly BrowserTest[] } {
  const report = readReport<JSONReport>(path);
  if (report === undefined) return { ...withExit(undefined, exit), tests: [] };
  const tests = report.suites
    .flatMap((suite) => testsIn(suite, report.config.rootDir));
  const having = (wanted: BrowserTest['status']): BrowserTest[] =>
    tests.filter(({ status }) => status === wanted);
  const failures = [
    ...having('failed'),
    ...report.errors.map(({ message }) => ({ error: message })),
  ];
  const byFile = new Map<string, number>();
  for (const { file, ms } of tests) {
    byFile.set(file, (byFile.get(file) ?? 0) + ms);
  }
  const result = {
    passed: having('passed').length,
    failed: failures.length,
    skipped: having('skipped').length,
    failures,
    timings: [...byFile].map(([name, ms]) => ({ name, ms })),
  };
  return { ...withExit(result, exit), tests };
}

export function sum(all: readonly Counts[]): Counts {
  return all.reduce((a, b) => ({
    passed: a.passed + b.passed,
    failed: a.failed + b.failed,
    skipped: a.skipped + b.skipped,
  }), NOTHING);
}

export function merge(all: readonly Result[]): Result {
  return {
    ...sum(all),
    failures: all.flatMap(({ failures = [] }) => failures),
    timings: all.flatMap(({ timings = [] }) => timings),
    skips: all.flatMap(({ skips = [] }) => skips),
    keys: Object.assign({}, ...all.map(({ keys }) => keys)),
  };
}
