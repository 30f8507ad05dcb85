// Flattens verdicts into the list of tests that other grading tools expect: one
// per check, preceded by any error that kept the checks from running.

import type { CheckResult, Verdict } from '../verdict/verdict.ts';
import { clean, cleanLine } from './clean.ts';
import type { Graded } from './graded.ts';
import { casesOf } from './junit.ts';
import type { Case } from './junit.ts';

export interface Test {
  /** A unique name. It is plain ASCII, except for the submission's name. */
  readonly name: string;
  /** The check's description, or the test's name if it is not a check. */
  readonly sentence: string;
  readonly state: Case['state'];
  /** The failure message, or '' if the test passed. */
  readonly message: string;
  readonly points: number;
  readonly pointsMax: number;
  /** The submission and exercise, such as 'ada first-loop'. */
  readonly suite: string;
  readonly check?: CheckResult;
}

export function testsOf(all: readonly Graded[]): Test[] {
  const exercises = new Set(all.map(({ verdict }) => verdict.exercise));
  const submissions = new Set(all.map(({ submission }) => submission));
  return all.flatMap(({ submission, verdict }) => {
    const before = [
      ...submissions.size > 1 ? [`${cleanLine(submission)}: `] : [],
      ...exercises.size > 1 ? [`${verdict.exercise}: `] : [],
    ].join('');
    const suite = `${cleanLine(submission)} ${verdict.exercise}`;
    return casesOf(verdict).map((each): Test => {
      const check = verdict.checks.find(({ id }) => id === each.name);
      return {
        name: before + each.name, suite, state: each.state,
        sentence: cleanLine(check?.sentence ?? each.name),
        message: each.state === 'passed' ? '' : clean(each.message ?? ''),
        points: each.points ?? 0, pointsMax: each.pointsMax ?? 0,
        ...check === undefined ? {} : { check },
      };
    });
  });
}

/** Sums the earned and the maximum points of several verdicts. */
export function totalOf(
  all: readonly Pick<Verdict, 'points' | 'pointsMax'>[],
): { readonly points: number; readonly pointsMax: number } {
  return {
    points: all.reduce((sum, { points }) => sum + points, 0),
    pointsMax: all.reduce((sum, { pointsMax }) => sum + pointsMax, 0),
  };
}
