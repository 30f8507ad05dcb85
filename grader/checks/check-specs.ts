// All checks of an exercise: those that it declares, and the two that need no
// code of its own.

import { SAME_OUTCOME } from '../exercise/exercise.ts';
import type { CheckSpec, ExerciseSpec } from '../exercise/exercise.ts';
import { OUTCOME_HINTS, outcomeCheckSpec } from './outcome-check.ts';
import { recordingCheckSpec } from './recording-check.ts';

/** In the order in which they are told. */
export function checkSpecs(spec: ExerciseSpec): readonly CheckSpec[] {
  const more = [outcomeCheckSpec(spec), recordingCheckSpec(spec)];
  return [...spec.checks, ...more.filter((check) => check !== undefined)];
}

/** By check, three tiers each. */
export function hintsOf(
  { hints, outcomes }: ExerciseSpec,
): Readonly<Record<string, readonly string[]>> {
  return outcomes === undefined ? hints
    : { [SAME_OUTCOME]: OUTCOME_HINTS, ...hints };
}
