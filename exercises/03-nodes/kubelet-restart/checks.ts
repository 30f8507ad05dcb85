// The properties of stage two, in the order in which they are told. All of them
// are asked in bulk; what a cluster shows is held against a recording.

import { fail, pass } from '#kit';
import type { Check } from '#kit';
import { isAsked } from '../../../grader/kit/case-transport.ts';
import { isProven, wrongAnswer } from './answers.ts';

const SENTENCES: Readonly<Record<string, string>> = {
  'honours-policy': 'Always runs a container again, OnFailure only after a '
    + 'failure, Never not at all.',
  'first-at-once': 'After its first end a container starts again at once.',
  'waits-double': 'Then it waits 10 s from its end, and each time twice as '
    + 'long, up to 300 s.',
  'calm-resets': 'After a run of more than 10 min it begins anew.',
  'phase-tells': 'The phase says whether a Pod has begun, goes on, or is over, '
    + 'and how it ended.',
};

export const checks: readonly Check[] =
  Object.entries(SENTENCES).map(([id, sentence]) => ({
    id, sentence,
    run(run) {
      if (!isAsked(run)) return pass(false);
      const failure = wrongAnswer(run, id);
      return failure === undefined ? pass(isProven(run, id)) : fail(failure);
    },
  }));
