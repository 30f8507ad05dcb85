// The checks for leader election, in the order in which they are reported. All
// but the last are tested with scripts, without a cluster.

import { FOLLOWS_RECORDING, pass } from '#kit';
import type { Check } from '#kit';
import { suite } from './cases.ts';
import { checkOneLeader, checkTakeover } from './journal.ts';
import type { RuleId } from './model.ts';

const SENTENCES: Readonly<Record<RuleId, string>> = {
  'takes-over': 'A candidate keeps trying, and takes a Lease that is free or '
    + 'whose holder is silent.',
  'swap-not-set': 'Each write carries the version of the state that it was '
    + 'decided on.',
  'one-at-the-helm': 'Nobody takes a Lease before its time, or works without '
    + 'having got it.',
  'keeps-the-record': 'The Lease says who holds it, since when, and how often '
    + 'that has changed.',
  'stays-at-the-helm': 'A leader renews every 2 s, and outlasts failures for '
    + 'as long as its time is not up.',
  'steps-down': 'A leader that cannot renew stops its work in time, and then '
    + 'ends.',
  'asks-before-acting': 'After a long freeze a leader stops before it does '
    + 'anything else.',
  'own-clock': 'Dates that are wrong or jump change nothing.',
};

export const checks: readonly Check[] = [
  ...Object.entries(SENTENCES).map(([id, sentence]) => suite.extend({
    id, sentence,
    run: (run) =>
      (id === 'one-at-the-helm' ? checkOneLeader(run) : pass(false)),
  })),
  {
    id: FOLLOWS_RECORDING,
    sentence: 'A killed manager is replaced as in the recording '
      + 'leader-election.',
    run: (run) =>
      (run.scenario === 'leader-crashes' ? checkTakeover(run) : pass(false)),
  },
];
