// Holds what your choice answered without a cluster against the rules, and
// gives each wrong answer to the check that it breaks.

import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import type { Preemption } from './contract.ts';
import { questions, wordsOf } from './questions.ts';
import type { Question } from './questions.ts';
import { faultIn } from './rules.ts';
import type { Fault, RuleId } from './rules.ts';

interface Answered {
  /** Failures by rule, each with the first answer that breaks it. */
  readonly failures: ReadonlyMap<RuleId, Failure>;
  /** Rules that answers prove: who never sends anybody away breaks none. */
  readonly proven: ReadonlySet<RuleId>;
}

const known = new WeakMap<Run, Answered>();

export function answered(run: Run): Answered {
  let found = known.get(run);
  if (found === undefined) known.set(run, found = judgeAnswers(run));
  return found;
}

function judgeAnswers(run: Run): Answered {
  const { at, texts } = answersIn(run);
  const failures = new Map<RuleId, Failure>();
  const proven = new Set<RuleId>();
  for (const [asked, question] of [...questions()].entries()) {
    const said = texts[asked] ?? 'nothing';
    const chosen = chosenIn(question, said);
    const fault = chosen === 'odd' ? oddly(said) : faultIn(question, chosen);
    if (fault === undefined) {
      for (const rule of provenBy(question, chosen)) proven.add(rule);
      continue;
    }
    if (failures.has(fault.rule)) continue;
    const { rule, expected, happened, look } = fault;
    failures.set(rule, {
      expected: `${expected} for ${wordsOf(question)}`,
      happened, look, at, asked, entries: [],
      // Marks the line that looked at nodes, since none was to be looked at.
      isOrder: rule === 'never-means-never',
    });
  }
  const isAnyProven = proven.has('boards-after-them');
  return { failures, proven: isAnyProven ? proven : new Set() };
}

/** Reads 'node-2: a b'. */
function chosenIn(
  { on }: Question, said: string,
): Preemption | undefined | 'odd' {
  if (said === 'nobody') return undefined;
  const [nodeName = '', letters] = said.split(': ');
  const info = on.find(({ node }) => node.metadata.name === nodeName);
  if (info === undefined || letters === undefined) return 'odd';
  const victims = info.pods
    .filter(({ metadata: { name } }) => letters.includes(name.slice(-1)));
  return { nodeName, victims };
}

/** Says which rules a right answer has to know. */
function provenBy(
  { pod, on }: Question, chosen: Preemption | 'odd' | undefined,
): RuleId[] {
  if (chosen === 'odd') return [];
  if (chosen === undefined) {
    return [pod.spec.preemptionPolicy === 'Never'
      ? 'never-means-never' : 'only-lower'];
  }
  const { pods } = on.find(({ node }) =>
    node.metadata.name === chosen.nodeName)!;
  return [
    'boards-after-them',
    ...chosen.victims.length < pods.length ? ['none-too-many' as const] : [],
    ...on.length > 1 ? ['least-harm' as const] : [],
  ];
}

function oddly(said: string): Fault {
  return {
    rule: 'boards-after-them',
    expected: 'undefined, or one of the nodes with Pods of its own as victims,',
    happened: `your choose says ${said}`,
    look: 'what choose gives back',
  };
}
