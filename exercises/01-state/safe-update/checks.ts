// Properties of turnstiles that share one count, in the order in which they are
// told.

import { fail, FOLLOWS_RECORDING, pass } from '#kit';
import type { Check, Failure, Outcome, Run } from '#kit';
import {
  boardingsIn, isConflicting, isStored, ownWrites,
} from './journal.ts';
import type { Boarding } from './journal.ts';
import { lostPassenger, otherChange } from './lost.ts';
import { unlikeRecording } from './recorded.ts';
import { faultOf, TRIES } from './tries.ts';
import type { RuleId } from './tries.ts';

const RECORDED_SCENARIO = 'two-turnstiles';

function outcome(failure: Failure | undefined, isWitness: boolean): Outcome {
  return failure === undefined ? pass(isWitness) : fail(failure);
}

/** Fails at the earliest step that breaks the rule. It is proven by a call that
 *  has ended and `shows` it. */
function byTries(
  run: Run, rule: RuleId, shows: (call: Boarding) => boolean,
): Outcome {
  const calls = boardingsIn(run);
  const [first] = calls.flatMap((call) => faultOf(call, run.endedAt) ?? [])
    .filter((fault) => fault.rule === rule).toSorted((a, b) => a.at - b.at);
  return outcome(first,
    calls.some((call) => call.end !== undefined && shows(call)));
}

const hasBoarded = ({ steps }: Boarding): boolean => steps.some(isStored);
const conflictsOf = ({ steps }: Boarding): number =>
  steps.filter(isConflicting).length;

export const checks: readonly Check[] = [
  {
    id: 'no-passenger-lost',
    sentence: 'Each call that returns has raised the count by one, and returns '
      + 'the count that it stored.',
    run(run) {
      const lost = lostPassenger(run, boardingsIn(run));
      return lost === undefined
        ? byTries(run, 'no-passenger-lost', hasBoarded) : fail(lost);
    },
  },
  {
    id: 'keeps-other-keys',
    sentence: 'Nothing but the count changes by your writes.',
    run: (run) => outcome(otherChange(run), ownWrites(run).length > 0),
  },
  {
    id: 'rereads-after-conflict',
    sentence: 'After a Conflict comes another try, whose write is made from a '
      + 'new read.',
    run: (run) => byTries(run, 'rereads-after-conflict', (call) =>
      hasBoarded(call) && conflictsOf(call) > 0),
  },
  {
    id: 'gives-up-kindly',
    sentence: 'Waits between tries double, and the fifth Conflict is thrown.',
    run: (run) => byTries(run, 'gives-up-kindly', (call) =>
      conflictsOf(call) === TRIES),
  },
  {
    id: 'hands-on-errors',
    sentence: 'Any other error is thrown at once, and nothing is tried again.',
    // Code that tries nothing again hands on every error by itself.
    run: (run) => byTries(run, 'hands-on-errors', (call) =>
      conflictsOf(call) > 0 && call.steps.some((step) =>
        step.failure !== undefined && !isConflicting(step))),
  },
  {
    id: FOLLOWS_RECORDING,
    sentence: 'Of two writes on one version the first is stored and the second '
      + 'refused, as in the recording update-conflict.',
    run: (run) => (run.scenario === RECORDED_SCENARIO
      ? outcome(unlikeRecording(boardingsIn(run), run.endedAt), true)
      : pass(false)),
  },
];
