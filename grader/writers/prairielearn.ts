// Writes the results.json of a PrairieLearn external grader, for one
// submission. Code that does not compile is marked ungradable, so that it does
// not use up one of the learner's attempts.

import { clean, jsonText } from './clean.ts';
import type { Graded } from './graded.ts';
import { testsOf, totalOf } from './test-results.ts';

export function prairielearn(all: readonly Graded[]): string {
  const broken = all.map(({ verdict }) => verdict.error)
    .filter((error) => error?.kind === 'compile' || error?.kind === 'load')
    .map((error) => `${error!.message} ${error!.where ?? ''}`.trim());
  if (broken.length === all.length) {
    return jsonText({
      gradable: false, format_errors: broken.map(clean), message: broken[0],
    });
  }
  const { points, pointsMax } = totalOf(all.map(({ verdict }) => verdict));
  return jsonText({
    gradable: true,
    score: pointsMax === 0 ? 0 : points / pointsMax,
    tests: testsOf(all).map((test) => ({
      name: test.name, description: test.sentence, points: test.points,
      max_points: test.pointsMax, message: test.message,
    })),
  });
}
