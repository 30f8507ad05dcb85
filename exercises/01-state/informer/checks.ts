// The checks of an informer, in the order in which they are reported. Most use
// the test cases in cases.ts. The last two cover a controller that runs on the
// informer in a cluster.

import { pass } from '#kit';
import type { Check } from '#kit';
import { suite } from './cases.ts';
import { checkExpiries, checkReplicaSets, hasReconciled } from './journal.ts';
import type { RuleId } from './model.ts';

const SENTENCES: readonly (readonly [RuleId, string])[] = [
  ['cache-equals-store', 'After each list and each event the cache holds what '
    + 'the server holds, and nothing else changes it.'],
  ['reports-once', 'Handlers hear of each change once, after the cache has it, '
    + 'and also of what changed in a gap.'],
  ['says-when-synced', 'The controller is told once that the first list is '
    + 'complete.'],
  ['starts-where-list-ended', 'A watch begins at the version of the list '
    + 'before it.'],
  ['resumes-from-last', 'A watch that ends or breaks is followed by one from '
    + 'the last version seen, bookmarks included.'],
  ['relists-when-expired', 'After 410, and after a list that failed, comes a '
    + 'list.'],
  ['waits-after-failure', 'Each failure is followed by one back-off, and '
    + 'nothing else is.'],
];

export const checks: readonly Check[] = [
  ...SENTENCES.map(([id, sentence]) =>
    suite.extend({ id, sentence, run: (run) => pass(hasReconciled(run)) })),
  {
    id: 'carries-controller', run: checkReplicaSets,
    sentence: 'The engine\'s ReplicaSet controller keeps its sets whole on '
      + 'your informer, whatever becomes of the watches.',
  },
  {
    id: 'follows-watch-expired', run: checkExpiries,
    sentence: 'The ERROR 410 of the recording watch-expired leads to a list, '
      + 'and only then to a watch.',
  },
];
