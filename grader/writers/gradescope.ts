// Writes Gradescope's results.json for one submission, with one test per check.
// The file has no overall score, so Gradescope always uses the sum of the
// tests.

import { jsonText } from './clean.ts';
import type { Graded } from './graded.ts';
import { testsOf } from './test-results.ts';

export function gradescope(all: readonly Graded[]): string {
  const tests = testsOf(all).map((test, i) => ({
    name: test.name,
    number: String(i + 1),
    score: test.points,
    max_score: test.pointsMax,
    // Without an explicit status, Gradescope shows 0 of 0 points as a pass.
    status: test.state === 'passed' ? 'passed' : 'failed',
    output: [test.sentence, test.message].filter(Boolean).join('\n'),
    output_format: 'text',
  }));
  return jsonText({ stdout_visibility: 'hidden', tests });
}
