// Holds what a learner's function answered without a cluster against the zone,
// and gives each wrong answer to the check that it breaks.

import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { questions } from './questions.ts';
import type { Asked } from './questions.ts';
import { inWords, NO_NAME, NO_RECORD, textOf } from './texts.ts';
import { Zone } from './zone.ts';
import type { RuleId } from './zone.ts';

export interface Judged {
  /** Failures by rule, each with the first answer that breaks it. */
  readonly failures: ReadonlyMap<RuleId, Failure>;
  /** Rules that right answers prove: who denies every name proves none. */
  readonly proven: ReadonlySet<RuleId>;
}

interface Expected extends Asked {
  readonly right: string;
  /** Rule for the form of its name. */
  readonly rule: RuleId;
}

export const LOOKS: Readonly<Record<RuleId, string>> = {
  'finds-service': 'how you read the name, and which Service you take for it',
  'ready-addresses': 'which slices you read, and which of their endpoints',
  'pod-names': 'what each endpoint is called, and which ones have a name',
  'named-ports': 'which port the labels name, and who is its target',
  'gives-alias': 'what you answer for a Service of the type ExternalName',
  'name-or-record': 'whether the name has any record, and which type is wanted',
};

let expected: readonly Expected[] | undefined;

function expectations(): readonly Expected[] {
  const zones = new Map<unknown, Zone>();
  return [...questions()].map((asked) => {
    const zone = zones.get(asked.services) ?? new Zone(asked);
    zones.set(asked.services, zone);
    const { question } = asked;
    return {
      ...asked, right: textOf(zone.answer(question)),
      rule: zone.ruleFor(question.name),
    };
  });
}

export function judgeAnswers(run: Run): Judged {
  const { at, texts } = answersIn(run);
  const failures = new Map<RuleId, Failure>();
  const proven = new Set<RuleId>();
  let isFirstRight = false;
  for (const [asked, each] of (expected ??= expectations()).entries()) {
    const { question: { name, type }, right, role, words } = each;
    const said = texts[asked] ?? '';
    if (role === 'first') isFirstRight = said === right;
    // Further questions about a name that is answered wrongly show no second
    // mistake.
    else if (!isFirstRight) continue;
    const rule = ruleOf(each, said);
    if (said === right) {
      if (right !== NO_NAME) proven.add(rule);
    } else if (!failures.has(rule)) {
      failures.set(rule, {
        expected: `${inWords(right)} when asked for ${type} of ${name} (${
          words})`,
        happened: `your answer is ${inWords(said)}`,
        look: lookOf(rule, right, said), at, asked, entries: [],
        // Records are right there, and so is whichever function made them.
        ...rule === 'name-or-record' && { part: '' },
      });
    }
  }
  return { failures, proven };
}

function lookOf(rule: RuleId, right: string, said: string): string {
  // Answers with a record of their own may well have found the Service.
  const isOtherRecord = rule === 'finds-service' && right.startsWith('A ')
    && /^(?:A|CNAME) /.test(said);
  return isOtherRecord
    ? 'which Service you take for the name, and which of its fields you give'
    : LOOKS[rule];
}

function ruleOf({ right, role, rule }: Expected, said: string): RuleId {
  if (role === 'case') return 'finds-service';
  if (right === NO_NAME && said === NO_RECORD) return 'name-or-record';
  return role === 'type' && rule !== 'gives-alias' ? 'name-or-record' : rule;
}
