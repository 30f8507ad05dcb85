// The properties of a loop that keeps one Pod alive.

import { isTerminating, keyOf } from '#engine';
import type { Key, Millis, v1 } from '#engine';
import { dueBy, fail, pass, postponed, requestsIn, seconds, writesIn }
  from '#kit';
import type { Check, Outcome, Postponed, RequestEntry, Run } from '#kit';
import { TEMPLATE } from './harness.ts';
import {
  absences, difference, hasThrown, isCreate, isUp, KEY, lookBefore, made,
  readsIn,
} from './journal.ts';
import type { Span } from './journal.ts';

const PATIENCE_MS = 1_000;
/** Whose request got no answer may wait so long before it asks again. */
const RETRY_MS = 10_000;

export const createsWhenMissing: Check = {
  id: 'creates-when-missing',
  sentence: 'A Pod that is missing is asked for within a second.',
  run(run) {
    const asked = writesIn(run).filter(isCreate);
    for (const { from, to } of absences(run)) {
      const until = from + PATIENCE_MS;
      if (to <= until || isDisturbed(run, { from, to: until })) continue;
      const hasAsked = asked.some(({ sentAt }) =>
        sentAt / 1000 >= from && sentAt / 1000 <= until);
      if (!hasAsked) return notAsked(run, from, until);
    }
    const other = made(run).find(({ pod, key }) =>
      key === KEY && difference(pod, TEMPLATE) !== undefined);
    if (other !== undefined) {
      return fail({
        expected: 'the Pod of the template',
        happened: `created ${difference(other.pod, TEMPLATE)}`,
        at: other.entry.at / 1000,
        look: 'what you give to the create',
        entries: [other.entry],
      });
    }
    return pass(made(run).some(({ key }) => key === KEY));
  },
};

/** Whether it was away then, or waited for an answer that never came. */
function isDisturbed(run: Run, { from, to }: Span): boolean {
  return !isUp(run, { from, to }) || dueOf(run, from).latest > to;
}

/** When a Pod that is missing since then should be there. */
function dueOf(run: Run, from: Millis): Postponed {
  return postponed(run, dueBy(run, from, PATIENCE_MS),
    { since: from, ms: RETRY_MS, requests: requestsIn(run) });
}

function notAsked(run: Run, from: number, until: number): Outcome {
  const others = run.objectsAt<v1.Pod>('pods', until).map(keyOf);
  return fail({
    expected: `a create of ${KEY} within 1s of it missing`,
    happened: `missing since ${seconds(from)}, no create${
      others.length === 0 ? '' : `; other Pods: ${others.join(', ')}`}`,
    at: until,
    look: hasThrown(run, { from, to: until })
      ? 'the call of yours that ended in an error' : whyNotAsked(run, others),
  });
}

function whyNotAsked(run: Run, others: readonly Key[]): string {
  const own = made(run).map(({ key }) => key);
  if (own.some((key) => key !== KEY)) {
    return 'the name of the Pod that you create';
  }
  if (others.length > 0) return `which Pods you take for ${KEY}`;
  return own.length > 0 ? 'what you remember from one call to the next'
    : 'what your function does when there is no Pod';
}

export const healsMissedDelete: Check = {
  id: 'heals-missed-delete',
  sentence: 'What was missed is made good: a deletion, or a lost request.',
  run(run) {
    let isWitness = false;
    for (const { from, to, isMended } of absences(run)) {
      // What comes of a Pod that nobody has asked for, another check says.
      if (!isDisturbed(run, { from, to: from + PATIENCE_MS })) continue;
      const { latest, lost } = dueOf(run, from);
      isWitness ||= isMended;
      if (to <= latest || latest > run.endedAt) continue;
      return lost === undefined
        ? missedWhileAway(run, latest) : notAskedAgain(from, latest, lost);
    }
    return pass(isWitness);
  },
};

function missedWhileAway(run: Run, until: Millis): Outcome {
  const back = run.of('fault').findLast(({ what, target, at }) =>
    target === run.actor && what !== 'pause' && at / 1000 <= until)!;
  return fail({
    expected: `web to exist by ${seconds(until)}`,
    happened: 'still missing; it went while you could not hear of it',
    at: until,
    look: `what your function reads when it is called after ${
      seconds(back.at / 1000)}`,
    entries: [back],
  });
}

function notAskedAgain(
  from: Millis, until: Millis, { request: { verb } }: RequestEntry,
): Outcome {
  return fail({
    expected: `web to exist by ${seconds(until)}`,
    happened: `missing since ${seconds(from)}; the ${verb} that was sent had `
      + 'no answer, and there was no other',
    at: until,
    look: 'what your function does with an error',
  });
}

export const quietWhenRight: Check = {
  id: 'quiet-when-right',
  sentence: 'Nothing is asked for while the Pod exists, even while it is being '
    + 'deleted.',
  run(run) {
    const asked = writesIn(run);
    for (const [i, entry] of asked.entries()) {
      const complaint = complaintAbout(run, entry, asked.slice(0, i));
      if (complaint === undefined) continue;
      const sentAt = entry.sentAt / 1000;
      return fail({
        expected: 'no request', ...complaint, at: sentAt, entries: [entry],
      });
    }
    return readsPileUp(run) ?? pass(made(run).some(({ key, pod, entry }) =>
      key === KEY && isKept(run, pod, entry.at / 1000 + KEPT_MS)));
  },
};

/** So long the learner's Pod has to be there before not to write is worth
 *  anything: its start alone wakes the function several times. */
const KEPT_MS = 2_000;

function isKept(run: Run, { metadata: { uid } }: v1.Pod, at: Millis): boolean {
  return at <= run.endedAt
    && run.objectAt('pods', KEY, at)?.metadata.uid === uid;
}

interface Complaint {
  readonly expected?: string;
  readonly happened: string;
  readonly look: string;
}

function complaintAbout(
  run: Run,
  entry: RequestEntry,
  before: readonly RequestEntry[],
): Complaint | undefined {
  const { request: { verb }, key, code, sentAt } = entry;
  const pod = run.objectAt<v1.Pod>('pods', KEY, sentAt / 1000);
  if (pod !== undefined) {
    return {
      happened: `${verb} ${key} ${code < 400
        ? 'asked for while the Pod was still there'
        : `answered ${code} though the Pod exists`}`,
      look: whyAsked(run, entry, pod),
    };
  }
  if (!isCreate(entry)) {
    return {
      expected: `no request but for ${KEY}`,
      happened: `${verb} ${key}`, look: 'which Pod was asked for',
    };
  }
  return before.some(({ at }) => at > sentAt) ? {
    expected: 'one create at a time',
    happened: 'another was sent before the first had its answer',
    look: 'how often your function asks for the Pod',
  } : undefined;
}

const LEAVING = 'whether a Pod that is on its way out still has its name';

/** Why it may have written while the Pod was there. */
function whyAsked(run: Run, entry: RequestEntry, pod: v1.Pod): string {
  if (!isCreate(entry)) return 'what your function does when the Pod is there';
  if (isTerminating(pod)) return LEAVING;
  const look = lookBefore(run, entry.sentAt / 1000);
  if (look === undefined) return 'whether you read before you create';
  return look.code === 0
    ? `what you make of a ${look.request.verb} that gets no answer`
    : 'what you make of the Pod that you have read';
}

const QUIET_MS = 60_000;
/** Ten a second: more is no loop that looks, but many. */
const READS_MAX = 600;

/** A timer or a process that each call leaves behind reads for ever. */
function readsPileUp(run: Run): Outcome | undefined {
  const to = run.endedAt;
  const from = to - QUIET_MS;
  const hasChanged = absences(run).some((span) => span.to > from);
  if (from < 0 || hasChanged) return undefined;
  const reads = readsIn(run, { from, to });
  return reads <= READS_MAX ? undefined : fail({
    expected: `at most ${READS_MAX} reads in a minute without a change`,
    happened: `${reads} reads since ${seconds(from)}`,
    at: to,
    look: 'what each call of your function leaves behind',
  });
}

export const checks: readonly Check[] = [
  createsWhenMissing, healsMissedDelete, quietWhenRight,
];
