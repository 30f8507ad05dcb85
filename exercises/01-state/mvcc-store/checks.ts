// Properties of a store, in the order in which they are told. Each is asked in
// questions without a cluster, and of every answer that a cluster gets.

import { fail, pass, UNLIKE_TWIN } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { rightText } from './examine.ts';
import { readFault, RULES } from './faults.ts';
import type { Fault, RuleId } from './faults.ts';
import { questions } from './questions.ts';
import { createStore } from './solution.ts';

const WORDS: Readonly<Record<RuleId, readonly [string, look: string]>> = {
  'one-revision-per-txn': [
    'A transaction that changes something raises the revision by one, and all '
      + 'that it writes carries that number. Others leave it as it is.',
    'when the store\'s counter rises, and what a put writes',
  ],
  'lives-are-counted': [
    'A key\'s version counts its puts since its creation, and after a delete '
      + 'it begins a new life.',
    'what a put takes over from the version before it',
  ],
  'ranges-in-order': [
    'Reads and deletes find the keys that are there, from the first of a range '
      + 'up to its end, in order.',
    'which keys belong to the range, and what was last done to each',
  ],
  'compare-decides': [
    'The state before a transaction decides which of its two branches is done.',
    'what each compare finds before anything is written',
  ],
  'history-readable': [
    'A read at a revision finds what was there right after it.',
    'the last change of each key at or before that revision',
  ],
  'changes-in-order': [
    'All changes from a revision on come in the order in which they were made.',
    'what each put and each delete leaves for watchers',
  ],
  'edges-refused': [
    'Compacted and future revisions are refused, and compaction changes no '
      + 'other answer.',
    'the revisions at both edges, and what compaction keeps',
  ],
  'answers-stay': [
    'What the store has handed out stays as it was.',
    'an object or a list that you hand out and keep, too',
  ],
};

interface Judged {
  /** Failures by check, each the first that breaks it. */
  readonly failures: ReadonlyMap<RuleId, Failure>;
  /** Checks that something has shown to hold. */
  readonly proven: ReadonlySet<RuleId>;
}

/** Stands where an answer is not the right one, and the harness names no fault:
 *  then the file has changed what the harness works with. */
const UNEXPLAINED: Fault = {
  rule: 'answers-stay',
  expected: 'the answers of etcd\'s own store',
  happened: 'others have left your store, although it gave these',
};

/** Marks no line: a store's mistake is seldom in the call that shows it. */
function failureOf({ rule, expected, happened }: Fault, at: number): Failure {
  return { expected, happened, look: WORDS[rule][1], at, entries: [] };
}

/** Right questions that prove a check. The shortest few ask for so little that
 *  a store may be right by chance. */
const PROOFS_MIN = 15;

let asked: readonly (readonly [RuleId, right: string])[] | undefined;

function judgeAnswers(run: Run): Judged {
  asked ??= [...questions(createStore)]
    .map((each) => [each.about, rightText(createStore, each)]);
  const { at, texts } = answersIn(run);
  const failures = new Map<RuleId, Failure>();
  const rights = asked.filter(([, right], index) => texts[index] === right);
  for (const text of texts) {
    const fault = readFault(text);
    if (fault === undefined || failures.has(fault.rule)) continue;
    failures.set(fault.rule, failureOf(fault, at));
  }
  if (rights.length < asked.length && failures.size === 0) {
    failures.set(UNEXPLAINED.rule, failureOf(UNEXPLAINED, at));
  }
  const proven = RULES.filter((rule) =>
    rights.filter(([about]) => about === rule).length >= PROOFS_MIN);
  return { failures, proven: new Set(proven) };
}

/** Finds the answer at which etcd gave up. Questions alone prove a check: a
 *  cluster asks only for some of what each one says. */
function judgeCluster(run: Run): Judged {
  const says = run.of('says').filter(({ actor }) => actor === run.actor);
  const stop = says.find(({ text }) => text === UNLIKE_TWIN);
  if (stop === undefined) return { failures: new Map(), proven: new Set() };
  const fault = says.map(({ text }) => readFault(text)).find(Boolean)
    ?? UNEXPLAINED;
  const failure = failureOf({
    ...fault, happened: `${fault.happened}, and etcd gives up`,
  }, stop.at / 1000);
  return { failures: new Map([[fault.rule, failure]]), proven: new Set() };
}

const known = new WeakMap<Run, Judged>();

function judged(run: Run): Judged {
  let found = known.get(run);
  if (found === undefined) {
    found = run.scenario === 'questions'
      ? judgeAnswers(run) : judgeCluster(run);
    known.set(run, found);
  }
  return found;
}

export const checks = RULES.map((id): Check => ({
  id, sentence: WORDS[id][0],
  run(run) {
    const { failures, proven } = judged(run);
    const failure = failures.get(id);
    return failure === undefined ? pass(proven.has(id)) : fail(failure);
  },
}));
