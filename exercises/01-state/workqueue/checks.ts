// Properties of a queue of keys, in the order in which they are told. Each is
// asked in questions without a cluster, and in runs of a controller.

import { fail, pass } from '#kit';
import type { Check, Run } from '#kit';
import { isAsked } from '../../../grader/kit/case-transport.ts';
import { judgeAnswers } from './answers.ts';
import type { Judged, RuleId } from './answers.ts';
import { judgeRun } from './journal.ts';

const SENTENCES: readonly (readonly [RuleId, string])[] = [
  ['no-wish-lost', 'After each add a worker gets the key, also if another had '
    + 'it in hand then.'],
  ['one-hand-per-key', 'No key is in the hands of two workers at once.'],
  ['repeats-merge', 'A key that waits is handed out once, however often it '
    + 'was added.'],
  ['keeps-order', 'Keys leave the line in the order in which they joined it.'],
  ['comes-when-due', 'A key that is added for later comes at the earliest of '
    + 'its times, and at no other.'],
  ['failures-slow-down', 'The wait of a key that fails doubles from 5 ms to '
    + '1000 s, until it is forgotten.'],
];

const known = new WeakMap<Run, Judged>();

function judged(run: Run): Judged {
  let found = known.get(run);
  if (found === undefined) {
    found = isAsked(run) ? judgeAnswers(run) : judgeRun(run);
    known.set(run, found);
  }
  return found;
}

export const checks = SENTENCES.map(([id, sentence]): Check => ({
  id, sentence,
  run(run) {
    const { failures, proven } = judged(run);
    const failure = failures.get(id);
    return failure === undefined ? pass(proven.has(id)) : fail(failure);
  },
}));
