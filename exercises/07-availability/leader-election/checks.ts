// Properties of an election, in the order in which they are told. All but the
// last are asked in stories without a cluster.

import { fail, FOLLOWS_RECORDING, pass } from '#kit';
import type { Check, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { judgeTexts } from './answers.ts';
import type { Judged } from './answers.ts';
import type { RuleId } from './faults.ts';
import { judgeHelm, judgeTakeover } from './journal.ts';

const SENTENCES: readonly (readonly [RuleId, string])[] = [
  ['takes-over', 'A candidate keeps trying, and takes a Lease that is free or '
    + 'whose holder is silent.'],
  ['swap-not-set', 'Each write carries the version of the state that it was '
    + 'decided on.'],
  ['one-at-the-helm', 'Nobody takes a Lease before its time, or works without '
    + 'having got it.'],
  ['keeps-the-record', 'The Lease says who holds it, since when, and how often '
    + 'that has changed.'],
  ['stays-at-the-helm', 'A leader renews every 2 s, and outlasts failures for '
    + 'as long as its time is not up.'],
  ['steps-down', 'A leader that cannot renew stops its work in time, and then '
    + 'ends.'],
  ['asks-before-acting', 'After a long freeze a leader stops before it does '
    + 'anything else.'],
  ['own-clock', 'Dates that are wrong or jump change nothing.'],
];

const known = new WeakMap<Run, Judged>();

function judged(run: Run): Judged {
  let found = known.get(run);
  if (found === undefined) {
    const { texts, at } = answersIn(run);
    known.set(run, found = judgeTexts(texts, at));
  }
  return found;
}

export const checks: readonly Check[] = [
  ...SENTENCES.map(([id, sentence]): Check => ({
    id, sentence,
    run(run) {
      if (run.scenario !== 'questions') {
        return id === 'one-at-the-helm' ? judgeHelm(run) : pass(false);
      }
      const { failures, proven } = judged(run);
      const failure = failures.get(id);
      return failure === undefined ? pass(proven.has(id)) : fail(failure);
    },
  })),
  {
    id: FOLLOWS_RECORDING,
    sentence: 'A killed manager is replaced as in the recording '
      + 'leader-election.',
    run: (run) =>
      (run.scenario === 'leader-crashes' ? judgeTakeover(run) : pass(false)),
  },
];
