// The checks on when a Pod is deleted.

import { toleratedSeconds } from '#engine';
import type { Millis, v1 } from '#engine';
import { dueBy, fail, pass, postponed, seconds } from '#kit';
import type { Check, Failure, Postponed, RequestEntry, Run } from '#kit';
import {
  blockingPod, changeBefore, deletionsIn, evictionRequests, isSetback, isTimed,
  requestsAbout, stayBefore, staysIn,
} from '../journal.ts';
import type { Stay } from '../journal.ts';

/** What a write, and hearing of one, may take. */
const PATIENCE_MS: Millis = 2_000;

export const waitsItsTime: Check = {
  id: 'waits-its-time',
  sentence: 'A Pod with a time-limited toleration is deleted at its deadline, '
    + 'or up to 2 s later.',
  run(run) {
    const stays = staysIn(run).filter(isTimed);
    const failures = [
      ...evicted(run),
      ...stays.flatMap((stay) => [...early(run, stay), ...late(run, stay)]),
    ];
    const first = earliest(failures);
    if (first !== undefined) return fail(first);
    return pass(stays.some(({ deletion }) => deletion !== undefined));
  },
};

export function earliest(failures: readonly Failure[]): Failure | undefined {
  return [...failures].sort((a, b) => a.at - b.at)[0];
}

function evicted(run: Run): Failure[] {
  return evictionRequests(run).map((entry) => ({
    expected: `a delete request for Pod ${entry.key}`,
    happened: 'you used the Eviction API, which a PodDisruptionBudget may '
      + 'block',
    at: entry.sentAt / 1000,
    look: 'whether you call pods.delete rather than pods.evict',
    entries: [entry],
  }));
}

function early(run: Run, stay: Stay): Failure[] {
  const { key, from, seconds: patience, isNewcomer, deletion } = stay;
  const due = from + patience * 1_000;
  if (deletion === undefined || deletion.at >= due) return [];
  const start = isNewcomer ? 'it arrived on the tainted node'
    : 'the taint was added';
  return [{
    expected: `Pod ${key} not to be deleted before ${seconds(due)}`,
    happened: `you deleted it ${seconds(deletion.at - from)} after ${start}`,
    at: deletion.at, look: whyEarly(run, stay), entries: [deletion.entry],
  }];
}

function whyEarly(run: Run, stay: Stay): string {
  const { pod: { metadata: { uid } }, from, isNewcomer } = stay;
  const before = staysIn(run).findLast(({ pod, to }) =>
    pod.metadata.uid === uid && to <= from);
  if (before !== undefined) {
    return before.to < from
      ? `whether you reset the timer when the previous taint was removed at ${
        seconds(before.to)}`
      : "whether its timer was already running while its deadline was 'never'";
  }
  return isNewcomer ? 'whether each Pod has its own timer'
    : tolerationsText(stay);
}

function late(run: Run, stay: Stay): Failure[] {
  const { key, from, to } = stay;
  const { latest, lost, begun } = dueOf(run, stay);
  if (to <= latest) return [];
  return [{
    expected: `Pod ${key} to be deleted between ${
      seconds(from + stay.seconds * 1_000)} and ${seconds(latest)}`,
    happened: lateText(stay),
    at: latest,
    look: lost !== undefined ? retryText(lost)
      : begun !== undefined
        ? 'how you handle taints that already exist when the controller starts'
        : whyLate(run, stay, latest),
  }];
}

function lateText({ deletion }: Stay): string {
  return deletion === undefined ? 'you have not deleted it'
    : `you have not deleted it yet, and only do so at ${seconds(deletion.at)}`;
}

function retryText(failed: RequestEntry): string {
  return `whether you retry after the ${requestText(failed)} that failed at ${
    seconds(failed.at / 1000)}`;
}

interface Due extends Postponed {
  /** When the controller was replaced before its time was up. */
  readonly begun?: Millis;
}

/** Who is paused sees a taint, and its time run out, when it goes on. Who
 *  begins anew counts anew. */
function dueOf(run: Run, { key, from, to, secondsMost }: Stay): Due {
  // A slow or rejected request extends the deadline just like a lost one.
  // Only the first Conflict of a verb does, because one that repeats means that
  // the retry is wrong.
  const all = requestsAbout(run, key);
  const isFirstConflict = (entry: RequestEntry): boolean => entry === all.find(
    ({ code, request }) => code === 409 && request.verb === entry.request.verb);
  const requests = all
    .filter((each) => isSetback(each) || isFirstConflict(each))
    .map((entry) => ({ ...entry, code: 0 }));
  const dueFrom = (since: Millis): Due => {
    // A worker may still be waiting for an earlier Pod with the same name.
    const seen = Math.max(dueBy(run, since, 0), ...requests
      .filter(({ sentAt }) => sentAt / 1000 < from).map(({ at }) => at / 1000));
    const over = seen + secondsMost * 1_000;
    return postponed(run, dueBy(run, over, PATIENCE_MS),
      { since, ms: PATIENCE_MS, requests });
  };
  let due = dueFrom(from);
  for (const begun of run.begins) {
    if (begun <= from || begun >= to || begun > due.latest) continue;
    due = { ...dueFrom(begun), begun };
  }
  return due;
}

function whyLate(run: Run, stay: Stay, latest: Millis): string {
  const change = changeBefore(run, stay);
  const hasNewTolerations = stay.isNewcomer
    && stayBefore(run, stay) !== undefined;
  if (change !== undefined && !hasNewTolerations) {
    return `whether its timer restarted when ${change.by} updated the ${
      change.resource === 'pods' ? 'Pod' : 'Node'} at ${
      seconds(change.at / 1000)}`;
  }
  const polled = blockingPod(run, stay, latest);
  if (polled !== undefined) return waitText(polled);
  const missed = whyMissed(run, stay, latest);
  if (missed !== undefined) return missed;
  if (stay.isNewcomer && stay.deletion === undefined) {
    return 'how you notice a Pod that is bound to an already tainted node';
  }
  return stay.deletion === undefined
    ? 'whether you remember when its timer started, using ctx.clock.now()'
    : tolerationsText(stay);
}

/** Says what sets this Pod apart from those that were evicted on time. */
function whyMissed(run: Run, stay: Stay, latest: Millis): string | undefined {
  const { key, pod: { metadata: { name } }, from, isNewcomer } = stay;
  const stays = staysIn(run);
  const isWorking = stays.some((each) => isTimed(each) === isTimed(stay)
    && each.deletion !== undefined && each.deletion.at <= latest);
  if (!isWorking) return undefined;
  if (stayBefore(run, stay) !== undefined) {
    const what = isNewcomer ? "the Pod's tolerations" : "its node's taints";
    return `whether you compute its deadline again after ${what} changed at ${
      seconds(from)}`;
  }
  const namesake = stays.find((each) =>
    each.pod.metadata.name === name && each.key !== key);
  if (namesake !== undefined) {
    return `whether you confuse it with Pod ${namesake.key}, which has the `
      + 'same name in another namespace';
  }
  const phase = run.objectAt<v1.Pod>('pods', key, from)?.status.phase;
  return isNewcomer || phase === undefined || phase === 'Running' ? undefined
    : `whether you evict Pods in every phase (this one is ${phase})`;
}

function tolerationsText({ taints, pod }: Stay): string {
  const texts = taints.map((taint) => {
    const time = toleratedSeconds([taint], pod.spec.tolerations);
    const howLong = time === Infinity ? 'indefinitely' : `for ${time}s`;
    return `${taint.key} ${howLong}`;
  });
  return `its deadline, given that it tolerates ${texts.join(' and ')}`;
}

export const untoleratedAtOnce: Check = {
  id: 'untolerated-at-once',
  sentence: 'A Pod that does not tolerate one of the taints is deleted '
    + 'within 2 s.',
  run(run) {
    const stays = staysIn(run).filter((stay) => stay.seconds === 0);
    for (const stay of stays) {
      const { key, taints, to, pod } = stay;
      const { latest, lost } = dueOf(run, stay);
      if (to <= latest) continue;
      const taint = taints.find((each) =>
        toleratedSeconds([each], pod.spec.tolerations) === 0)!;
      return fail({
        expected: `Pod ${key} to be deleted by ${seconds(latest)}, because it `
          + `does not tolerate the taint ${taint.key}`,
        happened: lateText(stay),
        at: latest,
        look: lost === undefined ? whyNotAtOnce(run, stay, latest)
          : retryText(lost),
      });
    }
    return pass(stays.some(({ deletion }) => deletion !== undefined));
  },
};

function waitText(polled: string): string {
  return `whether it had to wait for your requests about Pod ${polled}`;
}

function whyNotAtOnce(run: Run, stay: Stay, latest: Millis): string {
  const { key, pod } = stay;
  const hadItsName = deletionsIn(run).some((deletion) =>
    deletion.key === key && deletion.at < latest
    && deletion.pod.metadata.uid !== pod.metadata.uid);
  if (hadItsName) return 'what you remember about the last Pod with that name';
  const polled = blockingPod(run, stay, latest);
  return polled === undefined
    ? whyMissed(run, stay, latest)
      ?? "whether you delete a Pod as soon as its deadline is 'now'"
    : waitText(polled);
}

export function requestText(
  { request: { verb, subresource } }: RequestEntry,
): string {
  return subresource === undefined ? `${verb} request`
    : `${subresource} ${verb}`;
}
