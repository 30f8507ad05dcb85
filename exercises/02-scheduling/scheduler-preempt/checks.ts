// The checks that grade preemption, in the order in which they are reported.
// Each applies both to the test cases and to the decisions made in a simulated
// cluster.

import { fail, pass } from '#kit';
import type { Check, Run } from '#kit';
import { suite } from './cases.ts';
import { decisionsIn, isWaiting, possibleStates } from './journal.ts';
import type { Decision } from './journal.ts';
import { faultIn } from './model.ts';
import type { Fault, RuleId } from './model.ts';

const SENTENCES: Readonly<Record<RuleId, string>> = {
  'only-lower':
    'Only Pods leave that are less important than the one that comes.',
  'boards-after-them': 'Where a node can take the Pod without less important '
    + 'ones, they leave, and it boards.',
  'none-too-many': 'Nobody has to leave who could stay.',
  'least-harm': 'No node would have lost less than the one that you name.',
  'never-means-never':
    'For a Pod with the preemptionPolicy Never nobody has to leave.',
};

export const checks = Object.entries(SENTENCES).map(([id, sentence]): Check =>
  suite.extend({ id, sentence, run: (run) => evaluate(run, id) }));

function evaluate(run: Run, id: string) {
  for (const decision of decisionsIn(run)) {
    const fault = faultOf(run, decision);
    if (fault?.rule !== id) continue;
    const { at, pod, entry } = decision;
    const { expected, happened, look } = fault;
    return fail({
      expected: `${expected} for ${pod}`, happened, at, look, entries: [entry],
    });
  }
  return pass(id === 'boards-after-them' && wasScheduled(run));
}

/** A decision is wrong only if it is wrong in every cluster state that the
 *  scheduler may have seen. Returns the fault for the newest state. */
function faultOf(run: Run, decision: Decision): Fault | undefined {
  let first: Fault | undefined;
  for (const [state, chosen] of possibleStates(run, decision)) {
    const fault = faultIn(state, chosen);
    if (fault === undefined) return undefined;
    first ??= fault;
  }
  return first;
}

/** Whether a Pod was scheduled after other Pods were preempted for it. */
function wasScheduled(run: Run): boolean {
  return decisionsIn(run).some(({ pod, loss, at }) => loss !== undefined
    && isWaiting(run.objectAt('pods', pod, at))
    && !isWaiting(run.objectAt('pods', pod, run.endedAt)));
}
