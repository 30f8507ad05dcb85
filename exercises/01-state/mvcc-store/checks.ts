// The checks that grade the learner's store, in the order in which they are
// reported. Each applies to the test cases in cases.ts, and to every answer
// that the store gives to etcd in a simulated cluster.

import { ruleChecks, UNLIKE_TWIN } from '#kit';
import type { RuleResults, Run } from '#kit';
import { suite } from './cases.ts';
import { failureOf, readFault, UNEXPLAINED } from './model.ts';
import type { RuleId } from './model.ts';

export const checks = ruleChecks({
  'one-revision-per-txn': 'A transaction that changes something raises the '
    + 'revision by one, and all that it writes carries that number. Others '
    + 'leave it as it is.',
  'lives-are-counted': 'A key\'s version counts its puts since its creation, '
    + 'and after a delete it begins a new life.',
  'ranges-in-order': 'Reads and deletes find the keys that are there, from the '
    + 'first of a range up to its end, in order.',
  'compare-decides': 'The state before a transaction decides which of its two '
    + 'branches is done.',
  'history-readable': 'A read at a revision finds what was there right after '
    + 'it.',
  'changes-in-order': 'All changes from a revision on come in the order in '
    + 'which they were made.',
  'edges-refused': 'Compacted and future revisions are refused, and compaction '
    + 'changes no other answer.',
  'answers-stay': 'What the store has handed out stays as it was.',
}, (run) => (suite.ranIn(run) ? suite.results(run) : evaluateCluster(run)));

/** Grades a cluster run. The simulated etcd exits when the learner's store
 *  answers incorrectly, so this looks for that exit in the log. A cluster run
 *  can fail a check but never pass one, because it covers too little. */
function evaluateCluster(run: Run): RuleResults<RuleId> {
  const says = run.of('says').filter(({ actor }) => actor === run.actor);
  const stop = says.find(({ text }) => text === UNLIKE_TWIN);
  if (stop === undefined) return { failures: new Map(), proven: new Set() };
  const fault = says.map(({ text }) => readFault(text)).find(Boolean)
    ?? UNEXPLAINED;
  const happened = `${fault.happened}, and etcd gives up`;
  const failure = { ...failureOf({ ...fault, happened }), at: stop.at / 1000 };
  return { failures: new Map([[fault.rule, failure]]), proven: new Set() };
}
