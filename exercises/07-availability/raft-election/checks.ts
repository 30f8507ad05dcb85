// The checks for a Raft election, in the order in which they are reported:
// causes come before the safety violations that they lead to.

import type { v1 } from '#engine';
import { ruleChecks, storedIn } from '#kit';
import { suiteOf } from './cases.ts';
import { ORDERINGS, SETUPS, setupsIn } from './inputs.ts';

/** The test suite for the default Raft clusters. All simulation runs share it,
 *  so that the costly search is not repeated for the same output. */
const standardSuite = suiteOf(SETUPS);

export const checks = ruleChecks({
  'majority-elects':
    'A fit candidate asks all others, they say yes, and a majority makes it '
      + 'the leader.',
  'saved-before-sent':
    'Term and vote are on the disk before anybody hears of them.',
  'terms-never-go-back':
    'No member goes back to an earlier term, or acts on a message from one.',
  'later-term-deposes':
    'Whoever hears of a later term follows in it, and whoever asks in an '
      + 'earlier one is told so.',
  'one-vote-a-term':
    'Each member gives one vote in a term, crash or no crash.',
  'leader-has-the-log':
    'No vote goes to a log that is behind, so no leader lacks what is '
      + 'committed.',
  'one-leader-a-term':
    'A term has at most one leader, which more than half have voted for.',
}, (run) => {
  const request = storedIn(run, 'configmaps')
    .find(({ key }) => key === `default/${ORDERINGS}`);
  if (request === undefined) return { failures: new Map(), proven: new Set() };
  const setups = setupsIn(request.after as v1.ConfigMap);
  return (setups === SETUPS ? standardSuite : suiteOf(setups)).results(run);
});
