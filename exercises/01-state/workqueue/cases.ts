// Test cases for `createQueue`: each script of calls is played to a new queue,
// and the result is compared with the model. Each check reports the shortest
// script that fails it.

import type { ComponentContext } from '#engine';
import { cases } from '#kit';
import type { CaseFault, FailedCase } from '#kit';
import type { Learner } from './contract.ts';
import { ask, RESTLESS } from './driver.ts';
import { questions } from './inputs.ts';
import type { Question } from './inputs.ts';
import { tell } from './messages.ts';
import type { RuleId } from './messages.ts';
import { departureIn } from './model.ts';
import type { Answer, Departure } from './model.ts';

/** The number of cases whose results travel as one output, a JSON array. The
 *  kit can store only 500 distinct outputs. */
const BATCH = 10;
/** The number of cases to run per turn, because each turn has a deadline. */
const TURN = 100;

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

/** A failed case, with the details that decide whether it is reported. */
interface Found extends CaseFault<RuleId> {
  readonly isSharing: boolean;
  readonly asked: number;
  readonly size: number;
  readonly isRestless: boolean;
}

type Batch = readonly Question[];

export const suite = cases<Learner, Batch, Found | CaseFault<RuleId>>({
  inputs: batches,
  runAll,
  outputLimit: 100_000,
  check(batch, output, { index }) {
    const answers = batchIn(output);
    return batch.flatMap((question, i) =>
      faultIn(question, answers[i] ?? UNANSWERED, index * BATCH + i) ?? []);
  },
  review: (failed, { proven }) =>
    reported(failed as readonly Failed[], proven).map((each) => {
      const { rule, expected, happened, look, asked } = each.fault;
      return { ...each, fault: { rule, expected, happened, look, asked } };
    }),
});

type Failed = FailedCase<Batch, Found>;

function batches(): Batch[] {
  const all = [...questions()];
  return Array.from({ length: Math.ceil(all.length / BATCH) }, (_, i) =>
    all.slice(i * BATCH, (i + 1) * BATCH));
}

async function runAll(
  learner: Learner, ctx: ComponentContext,
): Promise<string[]> {
  const results: Answer[][] = [];
  let count = 0;
  for (const question of questions()) {
    if (count % BATCH === 0) results.push([]);
    const answer = await ask(learner, question);
    results.at(-1)!.push(answer);
    // Later questions would run into the same limit, and take long.
    if (answer.trouble?.[1] === RESTLESS) break;
    count += 1;
    if (count % TURN === 0) await ctx.clock.sleep(0);
  }
  return results.map((batch) => JSON.stringify(batch));
}

function faultIn(
  question: Question, answer: Answer, asked: number,
): Found | undefined {
  const departure = departureIn(question, answer);
  if (departure === undefined) return undefined;
  const { expected, happened, look, rule: symptom } = tell(departure);
  const rule = ruleOf(question, departure) ?? symptom;
  const own = departure.trouble === undefined ? LOOKS[rule] : undefined;
  return {
    rule, expected, happened, look: own ?? look, asked,
    size: sizeOf(departure), isSharing: question.about === 'sharing',
    isRestless: departure.trouble === RESTLESS,
  };
}

/** Picks the smallest failure of each rule, and adds the rules that never
 *  failed to `proven`. A queue that fails the very first case, or that shares
 *  its keys with other queues, gets only that failure and proves nothing. */
function reported(failed: readonly Failed[], proven: Set<RuleId>): Failed[] {
  const found = new Map<RuleId, Failed>();
  let isWhole = true;
  for (const each of failed) {
    const { rule, asked, isSharing, size, isRestless } = each.fault;
    if (asked === 0) return [each];
    if (isSharing) {
      if (found.size > 0) continue;
      const fault = { ...each.fault, size: 0, look: SHARED };
      if (LINE_RULES.includes(rule)) {
        return [{ ...each, fault: { ...fault, rule: 'no-wish-lost' } }];
      }
      // Shared times or counts spoil only the questions with timers.
      found.set(rule, { ...each, fault });
      continue;
    }
    if (size < (found.get(rule)?.fault.size ?? Infinity)) found.set(rule, each);
    isWhole = !isRestless;
    if (!isWhole) break;
  }
  for (const rule of RULES) if (isWhole && !found.has(rule)) proven.add(rule);
  return [...found.values()].filter(({ fault }) => !isExplained(fault, found));
}

/** Tells whether a failure may only follow from another, and is not to be told.
 *  Timers build on all rules before theirs. One mistake in the line shows as
 *  any other once the story is long enough, so there the shortest counts. */
function isExplained(
  { rule, size }: Found, found: ReadonlyMap<RuleId, Failed>,
): boolean {
  return LINE_RULES.includes(rule)
    ? LINE_RULES.some((other) => (found.get(other)?.fault.size ?? size) < size)
    : RULES.slice(0, RULES.indexOf(rule)).some((other) => found.has(other));
}

/** Blames the part that a question adds to those before it. */
function ruleOf(
  { about }: Question, { played }: Departure,
): RuleId | undefined {
  const names = played.flatMap(({ step }) =>
    ('calls' in step ? step.calls.map(([name]) => name) : []));
  if (names.includes('addRateLimited')) return 'failures-slow-down';
  if (names.includes('addAfter')) return 'comes-when-due';
  return about !== 'line' && names.includes('forget')
    ? 'failures-slow-down' : undefined;
}

function sizeOf({ played }: Departure): number {
  return played.reduce((sum, { step }) =>
    sum + ('calls' in step ? Math.min(step.calls.length, 4) : 1), 0);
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
