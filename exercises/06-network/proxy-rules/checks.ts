// Properties of a node's rules, in the order in which they are told. Each is
// about where connections go: in questions without a cluster, and in runs.

import { fail, pass } from '#kit';
import type { Check, Run } from '#kit';
import { isAsked } from '../../../grader/kit/case-transport.ts';
import { judgeAnswers } from './answers.ts';
import type { Judged } from './answers.ts';
import type { RuleId } from './faults.ts';
import { judgePackets } from './journal.ts';

const SENTENCES: readonly (readonly [RuleId, string])[] = [
  ['right-service', 'Each port of a Service with a cluster IP has one rule, '
    + 'made from all slices of that Service and from no others.'],
  ['right-port', 'Connections go to the number that an endpoint\'s own slice '
    + 'has for the name of the Service\'s port.'],
  ['ready-only', 'While an endpoint is ready, connections go to the ready '
    + 'ones and to no others.'],
  ['fair-shares', 'All endpoints that may receive get equal shares, and no '
    + 'connection is lost.'],
  ['refuses-at-once', 'Where nobody may receive, a client is refused and does '
    + 'not wait.'],
  ['last-resort', 'While none is ready, connections go to the endpoints that '
    + 'are terminating and still serving.'],
  ['stays-local', 'Under a Local policy connections stay on this node, and are '
    + 'dropped if only other nodes could take them.'],
];

const known = new WeakMap<Run, Judged>();

function judged(run: Run): Judged {
  let found = known.get(run);
  if (found === undefined) {
    found = isAsked(run) ? judgeAnswers(run) : judgePackets(run);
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
