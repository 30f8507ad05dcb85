// Output for the older GitHub Classroom autograder: base64-encoded JSON. That
// service closed in August 2026, so the format is undocumented and kept only
// for existing consumers. Those consumers compute one total from points and
// another from passed tests. To keep the two totals equal, checks are split
// into tests of equal weight.

import { cleanLine } from './clean.ts';
import type { Graded } from './graded.ts';
import { testsOf, totalOf } from './test-results.ts';

const STATES = {
  passed: 'pass', failure: 'fail', error: 'error', skipped: 'fail',
} as const;

export function githubClassroom(all: readonly Graded[]): string {
  const verdicts = all.map(({ verdict }) => verdict);
  const stopped = testsOf(all).find(({ check, state }) =>
    check === undefined && state !== 'passed');
  const scored = testsOf(all).filter(({ pointsMax }) => pointsMax > 0);
  const weight = scored.map(({ pointsMax }) => pointsMax).reduce(divisor, 0);
  const tests = scored.flatMap((test) => {
    const count = test.pointsMax / weight;
    return Array.from({ length: count }, (_, i) => ({
      name: count === 1 ? test.name : `${test.name} (${i + 1} of ${count})`,
      status: STATES[test.state],
      score: test.state === 'passed' ? weight : 0,
      message: cleanLine(test.message || (stopped?.message ?? '')),
      test_code: '', filename: '', line_no: 0, duration: 0,
    }));
  });
  const hasError = verdicts.some(({ error }) => error !== undefined);
  const hasPassed = verdicts.every(({ status }) => status === 'pass');
  const json = JSON.stringify({
    version: 1,
    status: hasError ? 'error' : hasPassed ? 'pass' : 'fail',
    max_score: totalOf(verdicts).pointsMax,
    tests,
  });
  return `${base64Of(json)}\n`;
}

function divisor(a: number, b: number): number {
  return b === 0 ? a : divisor(b, a % b);
}

const SIGNS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz'
  + '0123456789+/';

/** Encodes JSON as base64, after escaping its non-ASCII characters. */
function base64Of(json: string): string {
  const ascii = json.replace(/[^\0-\x7f]/g, (sign) =>
    `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);
  let encoded = '';
  for (let at = 0; at < ascii.length; at += 3) {
    const [a, b, c] = [0, 1, 2].map((i) => ascii.charCodeAt(at + i)) as
      [number, number, number];
    const bits = (a << 16) | ((b || 0) << 8) | (c || 0);
    const signs = [18, 12, 6, 0].map((shift) => SIGNS[(bits >> shift) & 63]!);
    encoded += signs.join('').slice(0, Math.min(4, ascii.length - at + 1))
      .padEnd(4, '=');
  }
  return encoded;
}
