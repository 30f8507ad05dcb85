// Lists all checks of an exercise: the ones that it declares, plus the built-in
// checks that compare with the reference solution and with recordings of a real
// cluster.

import { SAME_OUTCOME } from '../exercise/exercise.ts';
import type { CheckSpec, ExerciseSpec } from '../exercise/exercise.ts';
import { OUTCOME_HINTS, outcomeCheckSpec } from './outcome-check.ts';
import { recordingCheckSpec } from './recording-check.ts';

/** Returns the exercise's checks in the order in which they are reported. */
export function checkSpecs(spec: ExerciseSpec): readonly CheckSpec[] {
  const more = [outcomeCheckSpec(spec), recordingCheckSpec(spec)];
  return [...spec.checks, ...more.filter((check) => check !== undefined)];
}

/** Returns the three levels of hints for each check, by check ID. */
export function hintsOf(
  { hints, outcomes }: ExerciseSpec,
): Readonly<Record<string, readonly string[]>> {
  return outcomes === undefined ? hints
    : { [SAME_OUTCOME]: OUTCOME_HINTS, ...hints };
}
