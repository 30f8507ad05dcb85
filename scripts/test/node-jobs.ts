// Test runner jobs that run in Node: a suite of test files, or the self-tests
// (proofs) of the exercises in one part of the course.
import { posix } from 'node:path';
import { ensureKubectl } from '../ensure-kubectl.mjs';
import { execute, LONG_TIER, NODE_FLAGS, reportPath } from './context.ts';
import type { Context } from './context.ts';
import { References } from './files.ts';
import { Keyed, UNCHANGED } from './keys.ts';
import { failedBy, merge, NOTHING, reportedResult } from './results.ts';
import type { Result } from './results.ts';
import type { Job } from './scheduler.ts';
import { REAL_KUBECTL, SUITES, testInputs } from './suites.ts';
import type { Suite, TestFile } from './suites.ts';

async function runReporting(
  context: Context, args: readonly string[], signal: AbortSignal,
): Promise<Result> {
  const report = reportPath(context);
  const exit = await execute(context, ['node', ...NODE_FLAGS, ...args], signal,
    { CLUSTERWRIGHT_REPORT: report });
  return reportedResult(exit, report);
}

async function runFiles(
  context: Context, paths: readonly string[], signal: AbortSignal,
): Promise<Result> {
  return paths.length === 0 ? NOTHING : runReporting(context,
    ['--test-reporter=./tests/reporter.mjs', 'tests/batch.mjs', ...paths],
    signal);
}

function skippedFiles(paths: readonly string[], reason: string): Result {
  const skips = paths.map((name) => ({ name, reason }));
  return { ...NOTHING, skipped: paths.length, skips };
}

/** Runs the checks whose inputs have changed. Their new input hashes are stored
 *  only if all of them pass, because they share a process, where one test file
 *  can make another fail. */
export async function runKeyed(
  checks: readonly Keyed[],
  { keys }: Pick<Context, 'keys'>,
  run: (names: readonly string[]) => Promise<Result>,
): Promise<Result> {
  const due = checks.filter(({ name, key }) => keys[name] !== key);
  const current = checks.filter((check) => !due.includes(check));
  const result = await run(due.map(({ name }) => name));
  return {
    ...result,
    ...merge([
      result, skippedFiles(current.map(({ name }) => name), UNCHANGED),
    ]),
    keys: Object.fromEntries(due.map((check) =>
      [check.name, check.keyAfter(result.failed === 0)])),
  };
}

async function runSuite(
  context: Context, suite: Suite, files: TestFile[], signal: AbortSignal,
): Promise<Result> {
  const paths = files.map(({ path }) => path);
  if (suite.tier === 'long' && !context.isLong) {
    return skippedFiles(paths, LONG_TIER);
  }
  if (suite === REAL_KUBECTL) {
    const { sentence, isFault } = await ensureKubectl();
    if (isFault) return failedBy({ error: sentence });
    if (sentence !== undefined) return skippedFiles(paths, sentence);
  }
  if (suite.tier !== 'keyed') return runFiles(context, paths, signal);
  const references = new References();
  return runKeyed(
    files.map((file) => new Keyed(file.path, testInputs(file, references))),
    context, (names) => runFiles(context, names, signal));
}

export function suiteJobs(context: Context, tests: readonly TestFile[]): Job[] {
  return SUITES.flatMap((suite) => {
    const files = tests.filter((test) => test.suite === suite);
    return files.length === 0 ? [] : [{
      phase: suite.phase ?? 'node',
      title: suite.title,
      run: (signal: AbortSignal) => runSuite(context, suite, files, signal),
    }];
  });
}

export function exerciseJobs(
  context: Context, folders: readonly string[],
): Job[] {
  const parts = new Set(folders.map((folder) => posix.dirname(folder)));
  return [...parts].map((part) => {
    const slugs = folders.filter((folder) => posix.dirname(folder) === part)
      .map((folder) => posix.basename(folder));
    return {
      phase: 'exercises',
      title: part,
      run: (signal) => runReporting(context,
        ['scripts/test/prove-exercises.ts', ...slugs], signal),
    };
  });
}
