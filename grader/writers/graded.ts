// What the writers write: submissions with their verdicts, in order.

import type { Verdict } from '../verdict/verdict.ts';

export interface Graded {
  /** The submission's own name, as its folder gives it. */
  readonly submission: string;
  /** The exercise's title. */
  readonly title: string;
  /** Why there was nothing to judge. The verdict says so, too. */
  readonly problem?: string;
  /** What a teacher should know of how the file was found. */
  readonly note?: string;
  /** The learner's file, from the folder in which the runner was started. */
  readonly path?: string;
  readonly verdict: Verdict;
}
