// Output in CTRF (Common Test Report Format). Its required times are set to 0,
// so that equal verdicts produce identical files.

import { jsonText } from './clean.ts';
import type { Graded } from './graded.ts';
import { testsOf } from './test-results.ts';
import type { Test } from './test-results.ts';

const STATES = {
  passed: 'passed', failure: 'failed', error: 'failed', skipped: 'skipped',
} as const;

export function ctrf(all: readonly Graded[]): string {
  const tests = testsOf(all);
  const count = (status: string): number =>
    tests.filter(({ state }) => STATES[state] === status).length;
  return jsonText({
    reportFormat: 'CTRF',
    specVersion: '0.0.0',
    results: {
      tool: { name: 'clusterwright' },
      summary: {
        tests: tests.length, passed: count('passed'), failed: count('failed'),
        skipped: count('skipped'), pending: 0, other: 0, start: 0, stop: 0,
      },
      tests: tests.map(testOf),
    },
  });
}

function testOf(test: Test): object {
  const { name, state, suite, message, points, pointsMax } = test;
  return {
    name, status: STATES[state], duration: 0, rawStatus: state,
    suite: [suite],
    ...message === '' ? {} : { message },
    extra: { points, pointsMax },
  };
}
