// Holds all that a learner's queue answered against the model, and gives each
// check the shortest story that breaks it.

import type { Failure, Run } from '#kit';
import { answersIn } from '../../../grader/kit/case-transport.ts';
import { BATCH, RESTLESS } from './asking.ts';
import type { Answer } from './asking.ts';
import { questions } from './questions.ts';
import type { Question } from './questions.ts';
import { departureIn } from './replay.ts';
import type { Departure } from './replay.ts';
import { tell } from './words.ts';
import type { LineRule } from './words.ts';

export type RuleId = LineRule | 'comes-when-due' | 'failures-slow-down';

export interface Judged {
  readonly failures: ReadonlyMap<RuleId, Failure>;
  /** Checks that something has shown to hold. */
  readonly proven: ReadonlySet<RuleId>;
}

const LINE_RULES: readonly RuleId[] =
  ['no-wish-lost', 'one-hand-per-key', 'repeats-merge', 'keeps-order'];

const RULES: readonly RuleId[] =
  [...LINE_RULES, 'comes-when-due', 'failures-slow-down'];

const LOOKS: Readonly<Partial<Record<RuleId, string>>> = {
  'comes-when-due': 'which one time a key has ahead, what ends that, and '
    + 'whether its timer does all that add does',
  'failures-slow-down': 'how you count a key\'s failures, and which wait you '
    + 'make of them',
};
const SHARED = 'what lives outside of createQueue, where all queues share it';

let all: readonly Question[] | undefined;
/** Answers that were judged last: a verdict plays the questions twice, and most
 *  right queues answer alike. */
let last: { readonly text: string; readonly judged: Judged } | undefined;

export function judgeAnswers(run: Run): Judged {
  const { at, texts } = answersIn(run);
  const text = `${at}\n${texts.join('\n')}`;
  if (last?.text !== text) {
    last = { text, judged: judgeAll(texts.flatMap(batchIn), at) };
  }
  return last.judged;
}

interface Found {
  readonly departure: Departure;
  readonly asked: number;
  readonly size: number;
  /** Advice that replaces the rule's own. */
  readonly look?: string;
}

export function judgeAll(
  answers: readonly (Answer | undefined)[], at: number,
): Judged {
  all ??= [...questions()];
  const found = new Map<RuleId, Found>();
  const only = (rule: RuleId, one: Found): Judged => ({
    failures: new Map([[rule, failureOf(rule, one, at)]]),
    proven: new Set(),
  });
  let isWhole = true;
  for (const [asked, question] of all.entries()) {
    const answer = answers[asked] ?? UNANSWERED;
    const departure = departureIn(question, answer);
    if (departure === undefined) continue;
    const one = { departure, asked, size: sizeOf(departure) };
    const rule = ruleOf(question, departure);
    if (asked === 0) return only(rule, one);
    if (question.about === 'sharing') {
      if (found.size > 0) continue;
      if (LINE_RULES.includes(rule)) {
        return only('no-wish-lost', { ...one, look: SHARED });
      }
      // Shared times or counts spoil only the questions with timers.
      found.set(rule, { ...one, size: 0, look: SHARED });
      continue;
    }
    if (one.size < (found.get(rule)?.size ?? Infinity)) found.set(rule, one);
    isWhole = departure.trouble !== RESTLESS;
    if (!isWhole) break;
  }
  const failures = new Map([...found]
    .filter(([rule]) => !isExplained(rule, found))
    .map(([rule, one]) => [rule, failureOf(rule, one, at)]));
  const proven = new Set(RULES.filter((rule) => isWhole && !found.has(rule)));
  return { failures, proven };
}

/** Tells whether a failure may only follow from another, and is not to be told.
 *  Timers build on all rules before theirs. One mistake in the line shows as
 *  any other once the story is long enough, so there the shortest counts. */
function isExplained(rule: RuleId, found: ReadonlyMap<RuleId, Found>): boolean {
  const { size } = found.get(rule)!;
  return LINE_RULES.includes(rule)
    ? LINE_RULES.some((other) => (found.get(other)?.size ?? size) < size)
    : RULES.slice(0, RULES.indexOf(rule)).some((other) => found.has(other));
}

/** Blames the part that a question adds to those before it. */
function ruleOf({ about }: Question, departure: Departure): RuleId {
  const names = departure.played.flatMap(({ step }) =>
    ('calls' in step ? step.calls.map(([name]) => name) : []));
  if (names.includes('addRateLimited')) return 'failures-slow-down';
  if (names.includes('addAfter')) return 'comes-when-due';
  return about !== 'line' && names.includes('forget')
    ? 'failures-slow-down' : tell(departure).rule;
}

function sizeOf({ played }: Departure): number {
  return played.reduce((sum, { step }) =>
    sum + ('calls' in step ? Math.min(step.calls.length, 4) : 1), 0);
}

function failureOf(
  rule: RuleId, { departure, asked, look: given }: Found, at: number,
): Failure {
  const { expected, happened, look } = tell(departure);
  const own = departure.trouble === undefined ? LOOKS[rule] : undefined;
  return { expected, happened, look: given ?? own ?? look, at, asked,
    entries: [] };
}

const UNANSWERED: Answer = { handouts: [], trouble: [0, 'no answer'] };

/** Reads a batch of answers. It comes out of the learner's realm, and may be
 *  any text. */
function batchIn(text: string): (Answer | undefined)[] {
  let batch: unknown;
  try {
    batch = JSON.parse(text);
  } catch {
    batch = [];
  }
  return Array.from({ length: BATCH }, (_, i) => {
    const answer: unknown = Array.isArray(batch) ? batch[i] : undefined;
    return isAnswer(answer) ? answer : undefined;
  });
}

function isAnswer(value: unknown): value is Answer {
  const { handouts, trouble = [0, ''] } = (value ?? {}) as Partial<Answer>;
  return Array.isArray(trouble) && typeof trouble[1] === 'string'
    && Array.isArray(handouts) && handouts.every((each: unknown) =>
    Array.isArray(each) && Number.isFinite(each[1])
    && (each[2] === null || typeof each[2] === 'string'));
}
