// The model of a correct retry loop. After each response there is exactly one
// correct next action, and the first action that differs breaks a rule.

import type { Failure, JournalEntry } from '#kit';
import type { Millis } from '#engine';
import { isConflicting, isStored, messageOf } from './journal.ts';
import type { Invocation, Step } from './journal.ts';

export type RuleId = 'no-passenger-lost' | 'rereads-after-conflict'
  | 'gives-up-kindly' | 'hands-on-errors';

export interface Fault extends Failure {
  readonly rule: RuleId;
}

export const TRIES = 5;
const FIRST_WAIT_MS = 10;
/** The tolerance when checking how long the learner's code waited. A shorter
 *  delay counts as no wait at all. */
const INSTANT_MS = 0.01;
/** A call that has sent nothing for this long is considered stuck. An
 *  unanswered request appears in the event log only when it times out, after 30
 *  s. */
const SILENCE_MS = 31_000;

/** What a call of `addPassenger` did next after an API response: read, write,
 *  finish or nothing. */
interface Next {
  readonly kind: 'read' | 'write' | 'end' | 'nothing';
  readonly at: Millis;
  /** A description for messages, such as 'sent a read' or 'returned 42'. */
  readonly did: string;
  readonly entry: JournalEntry | undefined;
  readonly step?: Step;
}

type Violation = readonly [
  rule: RuleId, expected: string, happened: string, look: string,
];

export function faultOf(call: Invocation, endedAt: Millis): Fault | undefined {
  const { name, steps, begin, end } = call;
  let conflicts = 0;
  for (let i = 0; i <= steps.length; i += 1) {
    const last = steps[i - 1];
    const since = last?.at ?? begin.at / 1000;
    const next = nextOf(call, steps[i], since);
    if (next.kind === 'nothing' && endedAt - since < SILENCE_MS) break;
    if (last !== undefined && isConflicting(last)) conflicts += 1;
    const violation = violationIn(last, next, next.at - since, conflicts);
    if (violation !== undefined) {
      const [rule, expected, happened, look] = violation;
      return {
        rule, expected, look, at: next.at,
        happened: `turnstile ${name} ${happened}`,
        entries: [next.entry ?? last?.line ?? begin],
      };
    }
    const late = steps[i];
    if (next.entry === end && late !== undefined) return afterEnd(late);
  }
  return undefined;
}

function nextOf({ end }: Invocation, step: Step | undefined, at: Millis): Next {
  if (end !== undefined && end.index < (step?.line.index ?? Infinity)) {
    return { kind: 'end', at: end.at / 1000, did: messageOf(end), entry: end };
  }
  if (step === undefined) {
    return { kind: 'nothing', at, did: 'did nothing more', entry: undefined };
  }
  const kind = step.isWrite ? 'write' : 'read';
  return {
    kind, at: step.sentAt, did: `sent a ${kind}`, entry: step.entry, step,
  };
}

function afterEnd({ by, entry, at }: Step): Fault {
  return {
    rule: 'no-passenger-lost',
    expected: 'no request that outlives its call',
    happened: `turnstile ${by} had ended when its ${entry.request.verb} was `
      + 'answered',
    look: 'whether you await all that you begin', at, entries: [entry],
  };
}

/** Returns the retry rule broken by `next`, the action that followed the
 *  response to the request `last`. `gap` is the delay between the two. */
function violationIn(
  last: Step | undefined, next: Next, gap: Millis, conflicts: number,
): Violation | undefined {
  if (last === undefined) return atBegin(next, gap);
  if (isStored(last)) return afterWrite(last, next, gap);
  if (last.failure === undefined) return afterRead(last, next, gap);
  if (!isConflicting(last)) {
    return checkRethrown('hands-on-errors',
      `its ${last.isWrite ? 'write' : 'read'}`, last, next, gap,
      'which errors you try again after, and which you catch');
  }
  return conflicts < TRIES ? afterConflict(next, gap, conflicts)
    : checkRethrown('gives-up-kindly', 'the fifth write', last, next, gap,
      'what you do when the last try has failed');
}

function atBegin(next: Next, gap: Millis): Violation | undefined {
  if (next.kind !== 'read') {
    return ['no-passenger-lost', 'each call to begin with a read', next.did,
      'what your function does first, and what it remembers of other calls'];
  }
  return gap <= INSTANT_MS ? undefined
    : ['gives-up-kindly', 'the first read at once', `waited ${msText(gap)}`,
      'what a call waits for before its first try'];
}

function afterRead(read: Step, next: Next, gap: Millis): Violation | undefined {
  const expected = `a write on version ${read.version}, which it had just read`;
  if (next.kind === 'read') {
    return ['rereads-after-conflict', expected, 'read once more',
      'how many reads belong to one try'];
  }
  if (next.step === undefined) {
    return ['no-passenger-lost', expected, next.did,
      `what you do with a count of ${read.count}, and whether you await your `
      + 'write'];
  }
  const { basis } = next.step;
  if (basis === undefined) {
    return ['no-passenger-lost', expected, 'sent a write without a version',
      'the server takes such a write whatever has changed since the read'];
  }
  if (basis !== read.version) {
    return ['rereads-after-conflict', expected, `wrote on version ${basis}`,
      'which of your reads the write is made from'];
  }
  return Math.abs(gap) <= INSTANT_MS ? undefined
    : ['rereads-after-conflict', 'the write right after its read',
      `let ${msText(gap)} pass between them`,
      'where you wait: a read gets older meanwhile'];
}

function afterWrite(
  write: Step, next: Next, gap: Millis,
): Violation | undefined {
  const expected = `${write.count} returned once the write is stored`;
  if (next.did !== `returned ${write.count}`) {
    return ['no-passenger-lost', expected, next.did,
      'what you do after a write that went well'];
  }
  return gap <= INSTANT_MS ? undefined
    : ['gives-up-kindly', expected, `waited ${msText(gap)} first`,
      'after which tries you wait'];
}

function afterConflict(
  next: Next, gap: Millis, conflicts: number,
): Violation | undefined {
  if (next.kind === 'write') {
    return ['rereads-after-conflict', 'a new read after the Conflict',
      'wrote again without one', 'what your next try begins with'];
  }
  if (next.did.startsWith('returned')) {
    return ['no-passenger-lost', 'another try after the Conflict',
      `${next.did}, although no write of its own was stored`,
      'what you do with a Conflict, and how many tries you count'];
  }
  if (next.kind !== 'read') {
    return conflicts === 1
      ? ['rereads-after-conflict', 'another try after the Conflict', next.did,
        'what you do with a Conflict']
      : ['gives-up-kindly', `${TRIES} tries`, `${next.did} after ${conflicts}`,
        'how you count the tries, and whether each call counts its own'];
  }
  const least = FIRST_WAIT_MS << (conflicts - 1);
  return gap >= least - INSTANT_MS && gap <= 2 * least + INSTANT_MS ? undefined
    : ['gives-up-kindly',
      `a wait of ${least} to ${2 * least} ms after Conflict ${conflicts}`,
      gap <= INSTANT_MS ? 'read again at once' : `waited ${msText(gap)}`,
      'how long you wait before the next read, and whether you await that'];
}

function checkRethrown(
  rule: RuleId, what: string, failed: Step, next: Next, gap: Millis,
  look: string,
): Violation | undefined {
  const expected = `the ${failed.failure} of ${what} thrown at once`;
  if (next.kind !== 'end' || !next.did.startsWith('threw that ')) {
    return [rule, expected, next.did, look];
  }
  return gap <= INSTANT_MS ? undefined
    : [rule, expected, `waited ${msText(gap)} first`, look];
}

function msText(ms: Millis): string {
  return `${Number(ms.toFixed(2))} ms`;
}
