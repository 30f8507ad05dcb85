// The checks of a work queue, in the order in which they are reported. Each
// applies to the test cases in cases.ts and to runs of a controller.

import { ruleChecks } from '#kit';
import { suite } from './cases.ts';
import { evaluateRun } from './journal.ts';

export const checks = ruleChecks({
  'no-wish-lost': 'After each add a worker gets the key, also if another had '
    + 'it in hand then.',
  'one-hand-per-key': 'No key is in the hands of two workers at once.',
  'repeats-merge': 'A key that waits is handed out once, however often it '
    + 'was added.',
  'keeps-order': 'Keys leave the line in the order in which they joined it.',
  'comes-when-due': 'A key that is added for later comes at the earliest of '
    + 'its times, and at no other.',
  'failures-slow-down': 'The wait of a key that fails doubles from 5 ms to '
    + '1000 s, until it is forgotten.',
}, (run) => (suite.ranIn(run) ? suite.results(run) : evaluateRun(run)));
