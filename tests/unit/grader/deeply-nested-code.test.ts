// Code that is nested deeply enough to overflow the compiler's stack must be
// reported as a compile error, not crash the grader.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { submissionOf } from '../../../grader/judge/judge-file.ts';
import { SubmissionError } from '../../../grader/sandbox/sandbox.ts';

const { exercise, ground, solution } = await loadExercise('first-loop');

const DEEP: Readonly<Record<string, string>> = {
  'a chain of terms': `export const n = ${'1+'.repeat(20_000)}1;`,
  'types within types': `type A<T> = T[];
    export type Deep = ${'A<'.repeat(20_000)}string${'>'.repeat(20_000)};`,
};

for (const [what, text] of Object.entries(DEEP)) {
  test(`${what}, 20,000 deep, is a compile error in words`, () => {
    assert.throws(
      () => submissionOf(exercise, ground, `${solution}\n${text}`),
      (error) => error instanceof SubmissionError
        && error.kind === 'compile' && /nested too deeply/.test(error.message),
    );
  });
}
