// Writes the results.json (version 3) of an Exercism test runner, for a single
// exercise.

import { ERROR_WORDS } from '../verdict/messages.ts';
import { clean, jsonText } from './clean.ts';
import type { Graded } from './graded.ts';
import { testsOf } from './test-results.ts';

const OUTPUT_MAX = 500;
const CUT = 'Output was truncated. Please limit to 500 chars';
const STATES = {
  passed: 'pass', failure: 'fail', error: 'error', skipped: 'error',
} as const;

export function exercism(all: readonly Graded[]): string {
  const [{ verdict }] = all as [Graded];
  const { error, status } = verdict;
  if (error !== undefined) {
    const { kind, message, where } = error;
    const told = [`${ERROR_WORDS[kind]}: ${message}`, where ?? ''].join('\n');
    return jsonText({
      version: 3, status: 'error', message: clean(told).trim(),
    });
  }
  const tests = testsOf(all);
  const shown = tests.find(({ state }) => state === 'failure');
  return jsonText({
    version: 3,
    status,
    tests: tests.map((test) => ({
      name: test.sentence,
      status: STATES[test.state],
      ...test.state === 'passed' ? {} : { message: test.message },
      // A verdict's log comes from the run in which the first check failed, so
      // attach it to that test only.
      ...test === shown ? outputOf(verdict.logs.lines) : {},
    })),
  });
}

function outputOf(lines: readonly string[]): Partial<Record<'output', string>> {
  const output = clean(lines.join('\n'));
  if (output === '') return {};
  return output.length <= OUTPUT_MAX
    ? { output }
    : { output: `${output.slice(0, OUTPUT_MAX - CUT.length - 1)}\n${CUT}` };
}

