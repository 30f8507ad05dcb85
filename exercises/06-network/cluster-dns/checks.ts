// Properties of a name server's answers, in the order in which they are told.
// Questions are asked without a cluster, and runs show what programs are told.

import { fail, pass } from '#kit';
import type { Check, Run } from '#kit';
import { isAsked } from '../../../grader/kit/case-transport.ts';
import { judgeAnswers } from './answers.ts';
import type { Judged } from './answers.ts';
import { judgeLookups } from './journal.ts';
import type { RuleId } from './zone.ts';

const SENTENCES: readonly (readonly [RuleId, string])[] = [
  ['finds-service', 'The name of a Service, in its own namespace and in any '
    + 'case, stands for its cluster IP.'],
  ['ready-addresses', 'The name of a headless Service stands for the address '
    + 'of each ready endpoint, once.'],
  ['pod-names', 'Each ready endpoint has one name of its own before that of '
    + 'its Service.'],
  ['named-ports', 'Each named port has SRV records, which lead to the Service '
    + 'or to its ready endpoints.'],
  ['gives-alias', 'The name of an ExternalName Service is an alias, whatever '
    + 'type is asked for.'],
  ['name-or-record', 'A name without any record does not exist, and one '
    + 'without a record of the type asked for has an empty answer.'],
];

const known = new WeakMap<Run, Judged>();

function judged(run: Run): Judged {
  if (!known.has(run)) {
    known.set(run, isAsked(run) ? judgeAnswers(run) : judgeLookups(run));
  }
  return known.get(run)!;
}

export const checks = SENTENCES.map(([id, sentence]): Check => ({
  id, sentence,
  run(run) {
    const { failures, proven } = judged(run);
    const failure = failures.get(id);
    return failure === undefined ? pass(proven.has(id)) : fail(failure);
  },
}));
