// The five properties of stage one, in the order in which they are told.

import { keyOf, readyStatus } from '#engine';
import type { Key, Millis, v1 } from '#engine';
import { dueBy, fail, pass, postponed, seconds } from '#kit';
import type { Check, Failure, Run } from '#kit';
import {
  lastRenewal, marksIn, quietsIn, readyAt, renewalsIn, statusRequests,
  unreadiesIn, writesBetween,
} from './journal.ts';
import type { Mark, Quiet, Renewal, Unready } from './journal.ts';

const GRACE_MS: Millis = 50_000;
/** From one look of the harness to the next. */
const LOOK_MS: Millis = 5_000;
/** Until the next look is over, and has written. A renewal is seen up to 5 s
 *  after it, and counted from there. The look that finds the grace to be over
 *  comes at once, for each comes a moment later than 5 s after the last. */
const NEXT_LOOK_MS: Millis = 6_000;
const STARTUP_MS: Millis = 60_000;
/** A round's writes follow one another. */
const ROUND_MS: Millis = 1_000;
/** A kubelet renews its Lease every 10 s, and each takes a while to arrive. */
const ALIVE_MS: Millis = 15_000;
/** A mark that comes so much later comes late for no other reason than one
 *  that is as late where all clocks are right. */
const LATE_MS: Millis = 10_000;

const unknownAfterSilence: Check = {
  id: 'unknown-after-silence',
  sentence: 'A node is marked Unknown at most 56 s after its last renewal, '
    + 'and one without any status 60 to 66 s after it was first seen.',
  run(run) {
    const marks = marksIn(run);
    const failures: Failure[] = [];
    let isWitness = false;
    for (const quiet of quietsIn(run)) {
      const { renewal, nodeName, since, until } = quiet;
      // Where a clock that is off misleads, trusts-own-clock says more.
      if (isMisled(run, quiet)) continue;
      const failure = renewal === undefined
        ? neverStarted(run, quiet, marks) : silent(run, quiet, renewal);
      if (failure !== undefined) failures.push(failure);
      isWitness ||= marks.some((mark) => mark.nodeName === nodeName
        && mark.at > since && mark.at <= until);
    }
    // One that had said that it is not ready may be late for that alone.
    const first = failures.find(({ happened }) => !happened.includes(SAID_NOT))
      ?? failures[0];
    return first === undefined ? pass(isWitness) : fail(first);
  },
};

const SAID_NOT = 'still False';

function silent(
  run: Run,
  quiet: Quiet,
  { at, entry }: Renewal,
  graceMs = GRACE_MS,
): Failure | undefined {
  const { nodeName, since, until } = quiet;
  const latest = lookedBy(run, since, graceMs);
  if (latest >= until) return undefined;
  const ready = readyAt(run, nodeName, latest);
  if (ready === 'Unknown') return undefined;
  const { clue, look } = causeOf(run, quiet, latest);
  return {
    expected: `${nodeName} Unknown by ${seconds(latest)}`,
    happened: `still ${ready}; last renewal at ${seconds(at)}${clue}`,
    at: latest, look,
    ...(entry === undefined ? {} : { entries: [entry] }),
  };
}

/** Whether its clock is off, and it is not even marked a little late. */
function isMisled(run: Run, quiet: Quiet): boolean {
  const { renewal } = quiet;
  return renewal !== undefined && renewal.minutesOff !== 0
    && silent(run, quiet, renewal, GRACE_MS + LATE_MS) !== undefined;
}

/** When a node is marked at the latest that has been silent since then for so
 *  long. Nobody looks while the controller is paused, or while the harness
 *  waits for an answer that never comes. */
function lookedBy(run: Run, since: Millis, graceMs: Millis): Millis {
  const latest = dueBy(run, since + graceMs, NEXT_LOOK_MS);
  return postponed(run, latest,
    { since, ms: NEXT_LOOK_MS, requests: statusRequests(run) }).latest;
}

const SINCE_WHEN = 'since when you count its silence, and by which clock';

interface Cause {
  /** What else happened, as the end of a sentence. */
  readonly clue: string;
  readonly look: string;
}

/** What may have misled the learner's code about a silent node. */
function causeOf(
  run: Run, { nodeName: name, begunAt, until }: Quiet, latest: Millis,
): Cause {
  const marks = marksIn(run);
  // Of a node that never renewed a Lease the clock says nothing.
  if (!marks.some(({ entry }) => readyStatus(entry.before as v1.Node))) {
    return { clue: '', look: SINCE_WHEN };
  }
  const other = marks.find(({ nodeName, at }) =>
    nodeName !== name && at > latest - LOOK_MS && at <= latest);
  const late = marks.find(({ nodeName, at }) =>
    nodeName === name && at > latest && at <= until);
  const clue = late === undefined ? '' : `; you marked it at ${
    seconds(late.at)}`;
  if (readyAt(run, name, latest) === 'False') {
    return { clue, look: 'what you do where Ready is False' };
  }
  if (other !== undefined) {
    return {
      clue: `; you marked ${other.nodeName} at ${seconds(other.at)}`,
      look: 'which nodes one pass of yours looks at',
    };
  }
  const write = writesBetween(run, name, begunAt, latest)
    .find(({ by, subresource }) =>
      by !== run.actor && subresource === undefined);
  if (write !== undefined && (late === undefined
    || late.at - write.at / 1000 > GRACE_MS)) {
    return {
      clue: `; ${write.by} wrote to the Node at ${seconds(write.at / 1000)}`,
      look: 'what you take for a sign of life',
    };
  }
  if (late !== undefined) {
    return { clue, look: 'how long a node may be silent before you name it' };
  }
  const old = marks.findLast(({ nodeName, at }) =>
    nodeName === name && at < begunAt);
  return old === undefined
    ? { clue, look: SINCE_WHEN }
    : {
      clue: `; you had marked it at ${seconds(old.at)}, and it came back`,
      look: 'what you still remember of its first silence',
    };
}

function neverStarted(
  run: Run,
  { nodeName, since, begunAt, until }: Quiet,
  marks: readonly Mark[],
): Failure | undefined {
  const mark = marks.find((each) => each.nodeName === nodeName);
  // Who was paused may remember what it had seen before; who is new may not.
  const begins = run.begins.filter((begin) => begin < (mark?.at ?? Infinity));
  const from = Math.max(begunAt, ...begins) + STARTUP_MS;
  const to = lookedBy(run, since, STARTUP_MS);
  if (until < to) return undefined;
  if (mark !== undefined && mark.at >= from && mark.at <= to) return undefined;
  const isEarly = mark !== undefined && mark.at < from;
  return {
    expected: `${nodeName} Unknown between ${seconds(from)} and `
      + seconds(to),
    happened: isEarly
      ? `marked; it has no status yet, and was there since ${seconds(since)}`
      : `still ${readyAt(run, nodeName, to)}; it never had a Lease`,
    at: isEarly ? mark.at : to,
    look: `which grace ${nodeName} has`,
    ...(isEarly ? { entries: [mark.entry] } : {}),
  };
}

const neverEarly: Check = {
  id: 'never-early',
  sentence: 'No node is marked while its last stored renewal is 50 s old or '
    + 'less.',
  run(run) {
    const renewals = renewalsIn(run);
    let isWitness = false;
    for (const mark of marksIn(run)) {
      const renewal = lastRenewal(renewals, mark.nodeName, mark.at);
      // A node that never had a Lease has a check of its own, and so has one
      // that lives and whose clock is off.
      if (renewal === undefined) continue;
      const silence = mark.at - renewal.at;
      if (renewal.minutesOff !== 0 && silence <= ALIVE_MS) continue;
      isWitness = true;
      if (silence > GRACE_MS) continue;
      return fail({
        expected: `${mark.nodeName} left alone until `
          + seconds(renewal.at + GRACE_MS),
        happened: `marked Unknown ${seconds(silence)} after its Lease was `
          + 'renewed',
        at: mark.at,
        look: whyEarly(run, mark, silence),
        entries: [mark.entry],
      });
    }
    return pass(isWitness);
  },
};

function whyEarly(run: Run, { at }: Mark, silence: Millis): string {
  const begin = run.begins.find((each) =>
    each <= at && at - each <= NEXT_LOOK_MS + ROUND_MS);
  if (begin !== undefined) {
    return 'since when you count at your first look; your controller is new '
      + `since ${seconds(begin)}`;
  }
  return silence > ALIVE_MS ? 'how long a node may be silent'
    : 'whether a pass reads the Leases before it judges';
}

const trustsOwnClock: Check = {
  id: 'trusts-own-clock',
  sentence: 'Where clocks of nodes are off, exactly the silent ones are '
    + 'marked.',
  run(run) {
    const renewals = renewalsIn(run);
    let isWitness = false;
    for (const mark of marksIn(run)) {
      const renewal = lastRenewal(renewals, mark.nodeName, mark.at);
      if (renewal === undefined || renewal.minutesOff === 0) continue;
      isWitness = true;
      if (mark.at - renewal.at > ALIVE_MS) continue;
      return fail({
        expected: `${mark.nodeName} left alone`,
        happened: `marked Unknown; its Lease was renewed at ${
          seconds(renewal.at)}, and ${clockOf(renewal)}`,
        at: mark.at,
        look: LOOK_AT_CLOCKS,
        entries: [mark.entry],
      });
    }
    for (const quiet of quietsIn(run)) {
      const { renewal } = quiet;
      if (renewal === undefined || !isMisled(run, quiet)) continue;
      const failure = silent(run, quiet, renewal)!;
      return fail({
        ...failure, happened: `${failure.happened}; ${clockOf(renewal)}`,
        look: LOOK_AT_CLOCKS,
      });
    }
    return pass(isWitness);
  },
};

const LOOK_AT_CLOCKS = 'which times you compare, and whose clock wrote each';

function clockOf({ minutesOff }: Renewal): string {
  return `its clock is ${Math.abs(minutesOff)} min `
    + (minutesOff < 0 ? 'slow' : 'fast');
}

const podsUnreadyToo: Check = {
  id: 'pods-unready-too',
  sentence: "In the same pass the node's ready Pods get Ready=False, and no "
    + 'others.',
  run(run) {
    const marks = marksIn(run);
    const unreadies = unreadiesIn(run);
    const missed = marks.flatMap((mark) => missedPods(run, mark));
    const foreign = unreadies.flatMap((unready) =>
      needlessly(run, unready, marks));
    const [first] = [...missed, ...foreign].sort((a, b) => a.at - b.at);
    return first === undefined ? pass(unreadies.length > 0) : fail(first);
  },
};

/** A Pod is set to not ready whose node is well, or that was not ready. */
function needlessly(
  run: Run,
  { key, before, at, entry }: Unready,
  marks: readonly Mark[],
): Failure[] {
  const { nodeName = 'no node' } = before.spec;
  const isOfMark = marks.some((mark) => mark.nodeName === nodeName
    && mark.at <= at && at <= mark.at + ROUND_MS);
  const was = readyStatus(before);
  if (isOfMark && was === 'True') return [];
  return [{
    expected: `${key} left as it is`,
    happened: isOfMark
      ? `its Ready set to False; it was ${was ?? 'nothing'} before`
      : `its Ready set to False; it runs on ${nodeName}, whose own Ready is ${
        readyAt(run, nodeName, at)}`,
    at,
    look: isOfMark
      ? `which Pods of ${nodeName} are ready`
      : 'on which node each Pod runs that you name',
    entries: [entry],
  }];
}

function missedPods(run: Run, mark: Mark): Failure[] {
  const { nodeName, at } = mark;
  const requests = statusRequests(run);
  const until = postponed(run, at + ROUND_MS,
    { since: at - ROUND_MS, ms: ROUND_MS, requests }).latest;
  const isLost = (key: Key): boolean => requests.some((entry) =>
    entry.key === key && entry.code === 0 && entry.at / 1000 >= at);
  return run.objectsAt<v1.Pod>('pods', at).flatMap((pod): Failure[] => {
    const isAsked = pod.spec.nodeName === nodeName
      && readyStatus(pod) === 'True';
    const key = keyOf(pod);
    const after = run.objectAt<v1.Pod>('pods', key, until);
    // The harness does not write it again.
    if (!isAsked || after === undefined || isLost(key)) return [];
    if (readyStatus(after) !== 'True') return [];
    return [{
      expected: `${key} to be Ready=False in the pass that marked ${nodeName}`,
      happened: 'still Ready=True; traffic goes there',
      at: until,
      look: `how many Pods you name with ${nodeName}`,
      entries: [mark.entry],
    }];
  });
}

const quietWhenHealthy: Check = {
  id: 'quiet-when-healthy',
  sentence: 'Nothing is written about a node whose verdict did not change.',
  run(run) {
    const marks = marksIn(run);
    for (const entry of statusRequests(run)) {
      const { request: { resource, verb }, key } = entry;
      if (resource !== 'nodes') continue;
      const sentAt = entry.sentAt / 1000;
      const mark = marks.find(({ nodeName, at }) =>
        nodeName === key && at < sentAt);
      if (mark === undefined || readyAt(run, key, sentAt) !== 'Unknown') {
        continue;
      }
      return fail({
        expected: `no write about ${key}`,
        happened: `${verb} of its status; it is Unknown since `
          + seconds(mark.at),
        at: sentAt,
        look: 'what a pass says of a node that is Unknown already',
        entries: [entry],
      });
    }
    return pass(marks.some((mark) => isLeftAlone(run, mark)));
  },
};

/** Whether there was another pass in which it was still silent. */
function isLeftAlone(run: Run, { nodeName, at }: Mark): boolean {
  const next = dueBy(run, at, NEXT_LOOK_MS);
  return next <= run.endedAt && readyAt(run, nodeName, next) === 'Unknown';
}

export const checks: readonly Check[] = [
  unknownAfterSilence, neverEarly, trustsOwnClock, podsUnreadyToo,
  quietWhenHealthy,
];
