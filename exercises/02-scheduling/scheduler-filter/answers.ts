// Holds what a filter answered without a cluster against what kube-scheduler
// would say, and gives each wrong answer to the check that it breaks.

import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { REASON } from './contract.ts';
import type { Difference } from './differences.ts';
import { reasonsAgainst } from './journal.ts';
import { questions, wordsOf } from './questions.ts';
import type { Question } from './questions.ts';

/** What is left of no reason as text. */
const YES = String(undefined);

interface Answered {
  /** By check, the first answer that breaks it. */
  readonly failures: ReadonlyMap<string, Failure>;
  /** Checks that answers prove: who says yes to all, or no to all, has
   *  filtered nothing. */
  readonly proven: ReadonlySet<string>;
}

const known = new WeakMap<Run, Answered>();

/** The smallest Pod and node about which the filter is wrong in the way that
 *  this check forbids. */
export function wrongAnswer(run: Run, check: string): Failure | undefined {
  return answered(run).failures.get(check);
}

export function isProven(run: Run, check: string): boolean {
  return answered(run).proven.has(check);
}

function answered(run: Run): Answered {
  let found = known.get(run);
  if (found === undefined) known.set(run, found = judgeAnswers(run));
  return found;
}

function judgeAnswers(run: Run): Answered {
  const { at, texts } = answersIn(run);
  const failures = new Map<string, Failure>();
  const wrong = new Set<string>();
  const refused = new Set<string>();
  /** Reasons against a Pod that was allowed. */
  const ignored = new Set<string>();
  let hasAllowed = false;
  for (const [asked, question] of [...questions()].entries()) {
    const said = texts[asked] ?? 'nothing';
    const reasons = reasonsAgainst(question.pod, question.on);
    const right = reasons.length === 0 ? [YES] : reasons;
    if (right.includes(said)) {
      if (said === YES) hasAllowed = true;
      else refused.add(brokenBy(YES, right));
      continue;
    }
    wrong.add(nameOf(question.differences));
    if (said === YES) ignored.add(right[0]!);
    const check = brokenBy(said, right);
    // Who misses a reason gives a later one, and may do so in good order.
    const isMissed = isFollowing(question, wrong)
      || (ignored.has(right[0]!) && !texts.includes(right[0]!));
    if ((check === 'says-why' && isMissed) || failures.has(check)) continue;
    failures.set(check, {
      expected: `${right.map(inWords).join(' or ')} for ${
        wordsOf(question, [...right, said])}`,
      happened: `your filter says ${inWords(said)}`,
      at, look: lookFor(check, right, question), entries: [], asked,
      like: likeIn(texts, right), isOrder: check === 'says-why',
    });
  }
  const proven = !hasAllowed || refused.size === 0 ? []
    : [...refused, 'binds-when-possible', 'says-why'];
  return { failures, proven: new Set(proven) };
}

function nameOf(differences: readonly Difference[]): string {
  return differences.map(({ words }) => words).join('; ');
}

/** Whether the answer was wrong with one difference less already. */
function isFollowing(
  { differences }: Question, wrong: ReadonlySet<string>,
): boolean {
  return differences.some((left) =>
    wrong.has(nameOf(differences.filter((each) => each !== left))));
}

function lookFor(
  check: string,
  [right]: readonly string[],
  { pod: { spec }, differences }: Question,
): string {
  if (check === 'binds-when-possible') return 'where you give this reason';
  if (check === 'says-why') return 'in which order you look';
  if (right === REASON.cordoned) return 'what shows that a node is cordoned';
  if (right === REASON.tainted) {
    return spec.tolerations === undefined ? 'which effects keep a Pod off'
      : 'which toleration covers which taint';
  }
  if (right === REASON.mismatch) {
    return spec.nodeSelector === undefined
      ? 'what the Pod requires by its node affinity'
      : 'each label of its nodeSelector';
  }
  if (right === REASON.portTaken) return 'each host port of both Pods';
  if (right === REASON.tooManyPods) return 'how many Pods the node may have';
  return differences.some(({ state }) => state !== undefined)
    ? 'which Pods have booked there'
    : 'all that the Pod asks for, and what is left of it there';
}

const INSUFFICIENT = REASON.insufficient('');

/** A question to which the filter gave a reason that is right here. Who lacks
 *  one resource is told so where all others are. */
function likeIn(
  texts: readonly string[], right: readonly string[],
): number | undefined {
  if (right.includes(YES)) return undefined;
  const isShort = right.some((reason) => reason.startsWith(INSUFFICIENT));
  const found = texts.findIndex((text) => right.includes(text));
  const like = found >= 0 || !isShort ? found
    : texts.findIndex((text) => text.startsWith(INSUFFICIENT));
  return like >= 0 ? like : undefined;
}

function brokenBy(said: string, [right]: readonly string[]): string {
  if (right === YES) return 'binds-when-possible';
  if (said !== YES) return 'says-why';
  if (right === REASON.mismatch) return 'keeps-selectors';
  return right === REASON.cordoned || right === REASON.tainted
    ? 'keeps-off-taints' : 'no-overcommit';
}

function inWords(answer: string): string {
  return answer === YES ? 'yes' : `"${answer}"`;
}
