// The five properties of stage one, in the order in which they are told.

import { keyOf, readyStatus } from '#engine';
import type { Key, Millis, v1 } from '#engine';
import { dueBy, fail, pass, postponed, seconds } from '#kit';
import type { Check, Failure, Run } from '#kit';
import { causeOf, GRACE_MS } from './checks/causes.ts';
import {
  deletedAt, lastRenewal, marksIn, quietsIn, readyAt, renewalsIn,
  statusRequests, unreadiesIn,
} from './journal.ts';
import type { Mark, Quiet, Renewal, Unready } from './journal.ts';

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
  sentence: 'A silent node is marked Unknown within 56 s of its last '
    + 'heartbeat, or after 60 to 66 s if it has no Ready condition.',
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

const SAID_NOT = 'Ready condition is still False';

/** The grace period that applies to a node at the given time. */
function graceAt(run: Run, name: string, at: Millis): Millis {
  return readyAt(run, name, at) === 'nothing' ? STARTUP_MS : GRACE_MS;
}

function stillText(ready: string): string {
  return ready === 'nothing' ? 'it still has no Ready condition'
    : `its Ready condition is still ${ready}`;
}

function silent(
  run: Run,
  quiet: Quiet,
  { at, entry }: Renewal,
  extraMs: Millis = 0,
): Failure | undefined {
  const { nodeName, since, until } = quiet;
  const graceMs = graceAt(run, nodeName, since) + extraMs;
  const latest = lookedBy(run, since, graceMs);
  if (latest >= until) return undefined;
  const ready = readyAt(run, nodeName, latest);
  if (ready === 'Unknown') return undefined;
  const { clue, look } = causeOf(run, quiet, latest);
  return {
    expected: `${nodeName} to be marked Unknown by ${seconds(latest)}, `
      + `because its last heartbeat was at ${seconds(at)}`,
    happened: stillText(ready) + clue,
    at: latest, look,
    ...(entry === undefined ? {} : { entries: [entry] }),
  };
}

/** Whether its clock is off, and it is not even marked a little late. */
function isMisled(run: Run, quiet: Quiet): boolean {
  const { renewal } = quiet;
  return renewal !== undefined && renewal.minutesOff !== 0
    && silent(run, quiet, renewal, LATE_MS) !== undefined;
}

/** When a node is marked at the latest that has been silent since then for so
 *  long. Nobody looks while the controller is paused, or while the harness
 *  waits for an answer that never comes. */
function lookedBy(run: Run, since: Millis, graceMs: Millis): Millis {
  const latest = dueBy(run, since + graceMs, NEXT_LOOK_MS);
  return postponed(run, latest,
    { since, ms: NEXT_LOOK_MS, requests: statusRequests(run) }).latest;
}

const WHICH_GRACE =
  'whether a Node without a Ready condition gets startupGraceMs';

function neverStarted(
  run: Run,
  { nodeName, since, begunAt, until }: Quiet,
  marks: readonly Mark[],
): Failure | undefined {
  const mark = marks.find((each) =>
    each.nodeName === nodeName && each.at > begunAt);
  // Who was paused may remember what it had seen before; who is new may not.
  const begins = run.begins.filter((begin) => begin < (mark?.at ?? Infinity));
  const graceMs = graceAt(run, nodeName, begunAt + 2 * ROUND_MS);
  const from = Math.max(begunAt, ...begins) + graceMs;
  const to = lookedBy(run, since, graceMs);
  if (until < to) return undefined;
  if (mark !== undefined && mark.at >= from && mark.at <= to) return undefined;
  const isEarly = mark !== undefined && mark.at < from;
  // never-early reports this, as it does for every other node that is Ready.
  if (isEarly && graceMs === GRACE_MS) return undefined;
  const deleted = deletedAt(run, nodeName);
  // An early mark that the normal grace period would not explain either.
  const isInherited = isEarly && deleted !== undefined
    && mark.at < begunAt + GRACE_MS;
  return {
    expected: `${nodeName}, which was created at ${seconds(begunAt)} and has `
      + `no kubelet, to be marked Unknown between ${seconds(from)} and `
      + seconds(to),
    happened: isEarly
      ? `you reported it after only ${seconds(mark.at - begunAt)}`
      : stillText(readyAt(run, nodeName, to)),
    at: isEarly ? mark.at : to,
    look: isInherited
      ? `what you remember about the previous ${nodeName}, which was deleted `
        + `at ${seconds(deleted)}`
      : graceMs === GRACE_MS
        ? 'whether a Node with a Ready condition times out after graceMs, even '
          + 'if it has no Lease and no Pods'
        : isEarly ? WHICH_GRACE
          : 'when you start counting for a Node without a Lease, and whether '
            + 'you report it as soon as startupGraceMs is over',
    ...(isEarly ? { entries: [mark.entry] } : {}),
  };
}

const neverEarly: Check = {
  id: 'never-early',
  sentence: 'No node is marked Unknown before its grace period is over, even '
    + 'after the controller is paused or restarted.',
  run(run) {
    const renewals = renewalsIn(run);
    let isWitness = false;
    for (const mark of marksIn(run)) {
      const renewal = lastRenewal(renewals, mark.nodeName, mark.at);
      // A node that never had a Lease is checked below. One that is alive but
      // whose clock is off has a check of its own.
      if (renewal === undefined) continue;
      const silence = mark.at - renewal.at;
      if (renewal.minutesOff !== 0 && silence <= ALIVE_MS) continue;
      isWitness = true;
      const isNew = readyStatus(mark.entry.before as v1.Node) === undefined;
      const allowedMs = isNew ? STARTUP_MS : GRACE_MS;
      if (silence > allowedMs) continue;
      return fail({
        expected: `${mark.nodeName} not to be marked Unknown before `
          + seconds(renewal.at + allowedMs),
        happened: `you reported it only ${seconds(silence)} after its last `
          + 'heartbeat',
        at: mark.at,
        look: isNew ? WHICH_GRACE : whyEarly(run, mark, silence),
        entries: [mark.entry],
      });
    }
    const [early] = marksIn(run).flatMap((mark) =>
      earlyWithoutLease(run, mark));
    return early === undefined ? pass(isWitness) : fail(early);
  },
};

/** Finds an early mark on a node that has a Ready condition but no Lease. */
function earlyWithoutLease(run: Run, { nodeName, at, entry }: Mark): Failure[] {
  const quiet = quietsIn(run).findLast((each) =>
    each.nodeName === nodeName && each.begunAt < at);
  if (quiet === undefined || quiet.renewal !== undefined
    || readyStatus(entry.before as v1.Node) === undefined
    || at >= quiet.begunAt + GRACE_MS) return [];
  return [{
    expected: `${nodeName} not to be marked Unknown before `
      + seconds(quiet.begunAt + GRACE_MS),
    happened: `you reported it only ${seconds(at - quiet.begunAt)} after it `
      + 'was created',
    at,
    look: 'whether a Node without a Lease also gets the whole of graceMs',
    entries: [entry],
  }];
}

function whyEarly(run: Run, { at }: Mark, silence: Millis): string {
  const begin = run.begins.find((each) =>
    each <= at && at - each <= NEXT_LOOK_MS + ROUND_MS);
  if (begin !== undefined) {
    return 'when you start counting for a node that you see for the first '
      + `time (the controller started at ${seconds(begin)})`;
  }
  return silence > ALIVE_MS ? 'whether you wait for the whole of graceMs'
    : 'whether you record new heartbeats before you test for a timeout';
}

const trustsOwnClock: Check = {
  id: 'trusts-own-clock',
  sentence: 'A wrong clock on a node neither causes a false alarm nor hides a '
    + 'failure.',
  run(run) {
    const renewals = renewalsIn(run);
    let isWitness = false;
    for (const mark of marksIn(run)) {
      const renewal = lastRenewal(renewals, mark.nodeName, mark.at);
      if (renewal === undefined || renewal.minutesOff === 0) continue;
      isWitness = true;
      if (mark.at - renewal.at > ALIVE_MS) continue;
      return fail({
        expected: `${mark.nodeName} not to be marked Unknown, because it `
          + `renewed its Lease at ${seconds(renewal.at)}`,
        happened: `you reported it as silent (${clockOf(renewal)})`,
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
        ...failure, happened: `${failure.happened}, and ${clockOf(renewal)}`,
        look: LOOK_AT_CLOCKS,
      });
    }
    return pass(isWitness);
  },
};

const LOOK_AT_CLOCKS = 'how you use renewTime: any change is a heartbeat, and '
  + 'its value says nothing about the current time';

function clockOf({ minutesOff }: Renewal): string {
  return `its clock is ${Math.abs(minutesOff)} minutes `
    + (minutesOff < 0 ? 'slow' : 'fast');
}

const podsUnreadyToo: Check = {
  id: 'pods-unready-too',
  sentence: 'When a node times out, its ready Pods are marked as not ready, '
    + 'and no other Pod is changed.',
  run(run) {
    const marks = marksIn(run);
    const unreadies = unreadiesIn(run);
    const missed = marks.flatMap((mark) => missedPods(run, mark));
    const foreign = unreadies.flatMap((unready) =>
      needlessly(run, unready, marks));
    const [first] = [...missed, ...foreign, ...neverReady(run)]
      .sort((a, b) => a.at - b.at);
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
    && mark.at <= at && at <= mark.at + ROUND_MS)
    // The harness also updates the Pods if its write to the Node failed.
    || statusRequests(run).some((write) => write.key === nodeName
      && write.sentAt / 1000 <= at && at <= write.at / 1000 + ROUND_MS);
  const was = readyStatus(before);
  if (isOfMark && was === 'True') return [];
  return [{
    expected: `Pod ${key} not to be in unreadyPods`,
    happened: isOfMark
      ? 'you listed it, although it was not ready'
      : `you listed it, although it is on ${nodeName}, which you did not `
        + 'report',
    at,
    look: isOfMark
      ? 'whether you list only Pods whose Ready condition is True'
      : 'whether you filter the Pods by spec.nodeName',
    entries: [entry],
  }];
}

/** Finds Pods in `unreadyPods` that have no Ready condition. Updating such a
 *  Pod is a no-op, so this reads the requests instead of the stored changes. */
function neverReady(run: Run): Failure[] {
  return statusRequests(run).flatMap((entry): Failure[] => {
    if (entry.request.resource !== 'pods') return [];
    const at = entry.at / 1000;
    const pod = run.objectAt<v1.Pod>('pods', entry.key, at);
    if (pod === undefined || readyStatus(pod) !== undefined) return [];
    return [{
      expected: `Pod ${entry.key} not to be in unreadyPods`,
      happened: 'you listed it, although it has no Ready condition',
      at, look: 'whether you list only Pods whose Ready condition is True',
      entries: [entry],
    }];
  });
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
      expected: `Pod ${key} to be marked as not ready when ${nodeName} timed `
        + 'out',
      happened: 'it is still ready, so Services would keep sending it requests',
      at: until,
      look: `whether unreadyPods has every ready Pod on ${nodeName}, each as `
        + 'namespace/name',
      entries: [mark.entry],
    }];
  });
}

const quietWhenHealthy: Check = {
  id: 'quiet-when-healthy',
  sentence: 'A node that is already Unknown is not reported again.',
  run(run) {
    const marks = marksIn(run);
    for (const entry of statusRequests(run)) {
      const { request: { resource }, key } = entry;
      if (resource !== 'nodes') continue;
      const sentAt = entry.sentAt / 1000;
      const mark = marks.find(({ nodeName, at }) =>
        nodeName === key && at < sentAt);
      if (mark === undefined || readyAt(run, key, sentAt) !== 'Unknown') {
        continue;
      }
      return fail({
        expected: `${key} to be reported only once`,
        happened: 'you reported it again, although it has been Unknown since '
          + seconds(mark.at),
        at: sentAt,
        look: 'whether you skip nodes whose Ready condition is Unknown',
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
