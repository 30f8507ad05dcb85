// Output in TAP 14. A submission that does not run is reported as one failed
// test, because `Bail out!` would abort the report for the whole class.

import type { Graded } from './graded.ts';
import { cleanLine, unsteering } from './clean.ts';
import { testsOf } from './test-results.ts';
import type { Test } from './test-results.ts';

export function tap(all: readonly Graded[]): string {
  const tests = testsOf(all);
  return unsteering([
    'TAP version 14', `1..${tests.length}`,
    ...tests.flatMap((test, i) => linesOf(test, i + 1)), '',
  ].join('\n'));
}

function linesOf(test: Test, number: number): string[] {
  const { name, state, message, points, pointsMax } = test;
  // Escape `#` so that it does not start a TAP directive.
  const described = name.replace(/[\\#]/g, '\\$&');
  if (state === 'skipped') {
    return [`ok ${number} - ${described} # SKIP not run`];
  }
  if (state === 'passed') return [`ok ${number} - ${described}`];
  return [
    `not ok ${number} - ${described}`,
    '  ---',
    // A JSON string is also a valid YAML string.
    `  message: ${JSON.stringify(cleanLine(message))}`,
    `  severity: ${state === 'error' ? 'error' : 'fail'}`,
    `  points: ${points}`,
    `  pointsMax: ${pointsMax}`,
    '  ...',
  ];
}
