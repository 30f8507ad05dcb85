// Output for the Classroom 50 grading platform, in two forms: the result.json
// that an autograder.py writes, and test definitions for the platform's
// built-in runner.

import { jsonText } from './clean.ts';
import type { Graded } from './graded.ts';
import { testsOf, totalOf } from './test-results.ts';

const TYPES = ['individual', 'group', 'team'] as const;

/** The metadata that Classroom 50's workflow provides about a submission. See
 *  `fromEnvironment`. */
export interface SubmissionInfo {
  readonly classroom: string;
  readonly assignment: string;
  readonly assignment_type: typeof TYPES[number];
  readonly owner: string;
  readonly submission: string;
  readonly commit: string;
  readonly release: string;
  readonly review: string;
  readonly datetime: string;
}

const VARIABLES = {
  classroom: ['CLASSROOM'], assignment: ['ASSIGNMENT'],
  owner: ['OWNER', 'USERNAME'], submission: ['SUBMISSION_TAG'],
  commit: ['COMMIT_URL'], release: ['RELEASE_URL'], review: ['REVIEW_URL'],
} as const;

/** Reads the submission's metadata, and throws if a variable is missing. `now`
 *  is an ISO timestamp such as 2026-11-21T09:30:00.123Z. */
export function fromEnvironment(
  env: Readonly<Record<string, string | undefined>>, now: string,
): SubmissionInfo {
  const valueOf = (names: readonly string[]): string => {
    const value = names.map((name) => env[name]).find(Boolean);
    if (value !== undefined) return value;
    throw new Error(`classroom50 needs ${names.join(' or ')} in the `
      + 'environment, as the workflow of Classroom 50 sets it');
  };
  const entries = Object.entries(VARIABLES)
    .map(([field, names]) => [field, valueOf(names)]);
  return {
    ...Object.fromEntries(entries) as Record<keyof typeof VARIABLES, string>,
    assignment_type: TYPES.find((type) => type === env['ASSIGNMENT_TYPE'])
      ?? 'individual',
    datetime: now.replace(/\.\d+Z$/, 'Z'),
  };
}

export function classroom50(
  all: readonly Graded[], handing: SubmissionInfo,
): string {
  const { points, pointsMax } = totalOf(all.map(({ verdict }) => verdict));
  return jsonText({
    'schema': 'classroom50/result/v1',
    ...handing,
    'score': points,
    'max-score': pointsMax,
    'tests': testsOf(all).map((test) => ({
      'test-name': test.name,
      'passed': test.state === 'passed',
      'score': test.points,
      'max-score': test.pointsMax,
      'message': test.message,
    })),
  });
}

/** Where the Classroom 50 tests install the grader. It is outside the checkout,
 *  so that the learner's files cannot affect it. Each test runs in a new shell,
 *  so each repeats the path. */
const PLACE = '"${RUNNER_TEMP:-/tmp}/clusterwright"';
const RESULTS = `${PLACE}/graded`;

interface RunnerTest {
  readonly name: string;
  readonly type: 'run';
  readonly points: number;
  readonly timeout?: number;
  readonly run: string;
}

/** Builds the tests for Classroom 50's runner. The first installs the grader,
 *  the second runs the grader, and each of the rest greps the results for one
 *  check. Checks without points get no test. */
function runnerTests(all: readonly Graded[]): RunnerTest[] {
  const exercises = [...new Set(all.map(({ verdict }) => verdict.exercise))];
  const checks = exercises.flatMap((slug) => {
    const { verdict } = all.find((each) => each.verdict.exercise === slug)!;
    return verdict.checks.filter(({ pointsMax }) => pointsMax > 0)
      .map(({ id, pointsMax }) => ({
        name: exercises.length > 1 ? `${slug}: ${id}` : id, points: pointsMax,
      }));
  });
  return [
    {
      name: 'installed', type: 'run', points: 0, timeout: 600,
      // These options make npm 10 and later accept any kind of package address.
      run: 'CLUSTERWRIGHT=\'\'; npm install --global --install-links '
        + `--prefix ${PLACE} --allow-git=all --allow-remote=all `
        + '"${CLUSTERWRIGHT:?has to say where the grader is}"',
    },
    {
      name: 'judged', type: 'run', points: 0, timeout: 600,
      // Exit code 1 can mean a failed check or a shell error, so also test that
      // the results file exists.
      run: `rm -rf ${RESULTS}; ${PLACE}/bin/clusterwright grade . --here `
        + `--exercise ${exercises.join(',')} --reporter list,tap `
        + `--out ${RESULTS}; test $? -lt 2 && test -s ${RESULTS}/results.tap`,
    },
    ...checks.map(({ name, points }): RunnerTest => ({
      name, type: 'run', points,
      run: `grep -qE '^ok [0-9]+ - ${name}$' ${RESULTS}/results.tap`,
    })),
  ];
}

/** Formats the tests as the tests.json that Classroom 50 publishes. */
export function classroom50Tests(all: readonly Graded[]): string {
  return jsonText({ schema: 'classroom50/tests/v1', tests: runnerTests(all) });
}

/** Formats the tests as the plain list that Classroom 50's commands accept. */
export function classroom50List(all: readonly Graded[]): string {
  return jsonText(runnerTests(all));
}
