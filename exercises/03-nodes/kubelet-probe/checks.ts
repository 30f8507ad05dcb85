// The properties of stage three, in the order in which they are told.

import { fail, pass } from '#kit';
import type { Check } from '#kit';
import { isAsked } from '../../../grader/kit/case-transport.ts';
import { deviationIn, isProven } from './answers.ts';

const SENTENCES: Readonly<Record<string, string>> = {
  'startup-holds-back': 'Until a container has started only its startup probe '
    + 'is asked.',
  'stops-in-time': 'Who has ended is not asked any more, nor a startup probe '
    + 'that has passed.',
  'keeps-its-time': 'The first ask comes after the delay, each next one a '
    + 'period later.',
  'ready-follows': 'A container is ready after enough successes in a row, and '
    + 'not any more after enough failures.',
  'comes-back': 'Who was not ready for a while may be ready again.',
  'restarts-the-dead': 'A container is given up after enough failures in a '
    + 'row, and never before.',
};

export const checks: readonly Check[] =
  Object.entries(SENTENCES).map(([id, sentence]) => ({
    id, sentence,
    run(run) {
      if (!isAsked(run, 'probes')) return pass(false);
      const failure = deviationIn(run, id);
      return failure === undefined ? pass(isProven(run, id)) : fail(failure);
    },
  }));
