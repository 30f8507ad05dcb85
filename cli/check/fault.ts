// What is wrong with a text in one trial. A verdict has more to say of it, but
// an author's proofs ask of hundreds of texts and worlds.

import { checkSpecs, messageOf } from '@clusterwright/grader';
import type { Exercise, ScenarioSpec } from '@clusterwright/grader';
import type { Finding } from '../../grader/judge/finding.ts';

export interface Fault {
  /** The check that fails, or the gate that closes. */
  readonly id: string;
  readonly message: string;
  readonly scenario: ScenarioSpec;
  readonly seed: string;
}

/** What the trial ended by; else the first check that fails, in the order in
 *  which the exercise declares them; else an error that nobody handled. */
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
