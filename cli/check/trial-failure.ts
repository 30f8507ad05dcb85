// A minimal description of why an answer fails in one scenario. Validating an
// exercise involves hundreds of answers and scenarios, so a full verdict for
// each would be too expensive.

import { checkSpecs, messageOf } from '@clusterwright/grader';
import type { Exercise, ScenarioSpec } from '@clusterwright/grader';
import type { Finding } from '../../grader/judge/finding.ts';

export interface Fault {
  /** The ID of the failed check, or of the gate (a requirement common to all
   *  exercises) that failed. */
  readonly id: string;
  readonly message: string;
  readonly scenario: ScenarioSpec;
  readonly seed: string;
}

/** Returns the error that ended the run early, or else the first failed check
 *  in declaration order, or else the first unhandled error. */
export function faultIn(
  { spec }: Exercise,
  { spec: { scenario, seed }, ended, outcomes, trouble }: Finding,
): Fault | undefined {
  if (ended !== undefined) {
    return { id: ended.kind, message: ended.message, scenario, seed };
  }
  for (const { id } of checkSpecs(spec)) {
    const outcome = outcomes.get(id);
    if (outcome === undefined || outcome.holds) continue;
    return { id, message: messageOf(outcome.failure), scenario, seed };
  }
  const [first] = trouble;
  return first === undefined ? undefined
    : { id: 'no-unhandled-error', message: first.text, scenario, seed };
}
