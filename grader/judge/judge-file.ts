// From a learner's file to a verdict, whatever is wrong with the file.

import { digestOf } from '@clusterwright/engine';
import type { Exercise } from '../exercise/exercise.ts';
import { judge, rejected } from './judge.ts';
import type { JudgeOptions, Submission } from './judge.ts';
import { programOf } from '../sandbox/program.ts';
import type { Ground, LearnerFile } from '../sandbox/program.ts';
import { SubmissionError } from '../sandbox/sandbox.ts';
import type { Verdict } from '../verdict/verdict.ts';

/** SubmissionError 'compile' with the learner's file and line. */
export function submissionOf(
  { spec: { file, entry } }: Exercise,
  ground: Ground,
  text: string,
  { tellsValues = false, isWhole = false }:
    Pick<LearnerFile, 'tellsValues' | 'isWhole'> = {},
): Submission {
  try {
    const program = programOf(ground,
      { file, entry, text, tellsValues, isWhole });
    return { program, codeDigest: digestOf(text), code: text };
  } catch (error) {
    if (!isStackFull(error)) throw error;
    throw new SubmissionError('compile', 'the code is nested too deeply, or '
      + 'an expression has thousands of terms: divide it', file);
  }
}

/** The compiler walks a program by functions that call themselves. Firefox has
 *  an error of its own for a stack that is full. */
function isStackFull(error: unknown): boolean {
  return error instanceof RangeError
    || (error as Error | undefined)?.name === 'InternalError';
}

/** `ground` is the exercise's. A file that does not compile has a verdict,
 *  too. Throws only what is the grader's own fault. */
export async function judgeFile(
  exercise: Exercise,
  ground: Ground,
  text: string,
  options: JudgeOptions,
): Promise<Verdict> {
  let submission: Submission;
  try {
    submission = submissionOf(exercise, ground, text, { isWhole: true });
  } catch (error) {
    if (!(error instanceof SubmissionError)) throw error;
    return rejected(exercise, error, options.key);
  }
  return judge(exercise, submission, options);
}
