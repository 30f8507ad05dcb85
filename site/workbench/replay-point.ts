// A failure that can be looked at again: which trial, and where in it.
import type { CheckResult, Replay } from '../../grader/verdict/verdict.ts';

export interface ReplayPoint
  extends Pick<Replay, 'scenario' | 'seed' | 'ordering'> {
  /** Virtual time of the first wrong step, or of its absence. */
  readonly wrongAt: number;
  /** The journal entry, where there is one. */
  readonly wrongIndex?: number;
}

/** Undefined where no moment of a run shows the failure. */
export function pointOf(check: CheckResult): ReplayPoint | undefined {
  const { replay, at, firstWrongStep, paired = [], isAnswer = false } = check;
  if (replay === undefined || isAnswer) return undefined;
  const { scenario, seed, ordering } = replay;
  // What never came has no entry: then it is where the two runs part.
  const parting = firstWrongStep ? undefined
    : paired.find(({ isFirstWrong }) => isFirstWrong)?.at;
  return {
    scenario, seed, ordering, wrongAt: parting ?? at ?? replay.at,
    ...(firstWrongStep ? { wrongIndex: firstWrongStep.index } : {}),
  };
}
