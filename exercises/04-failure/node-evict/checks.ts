// The six properties of stage three, in the order in which they are told.

import { conditionOf, toleratedSeconds } from '#engine';
import type { Millis, v1 } from '#engine';
import { dueBy, fail, pass, postponed, seconds } from '#kit';
import type { Check, Failure, Postponed, RequestEntry, Run } from '#kit';
import { suite } from './cases.ts';
import { WHY } from './contract.ts';
import {
  changeBefore, deleteRequests, deletionsIn, evictionRequests, falseAlarmIn,
  isTimed, isTold, noExecuteOf, polledPod, requestsAbout, statusRequests,
  statusWrites, staysIn, taintedBetween, uidsOf,
} from './journal.ts';
import type { Deletion, Stay } from './journal.ts';

/** What a write, and hearing of one, may take. */
const PATIENCE_MS: Millis = 2_000;
/** Until an Event is stored that was sent before the delete. */
const AT_ONCE_MS: Millis = 1_000;
/** Between a change of a node and your hearing of it. */
const NEWS_MS: Millis = 100;

const waitsItsTime: Check = {
  id: 'waits-its-time',
  sentence: 'A Pod is deleted between its deadline and 2 s later: as long '
    + 'after its taints were seen as it tolerates all of them.',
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

function earliest(failures: readonly Failure[]): Failure | undefined {
  return [...failures].sort((a, b) => a.at - b.at)[0];
}

function evicted(run: Run): Failure[] {
  return evictionRequests(run).map((entry) => ({
    expected: `a delete of ${entry.key}`,
    happened: 'an eviction, which a PodDisruptionBudget may refuse',
    at: entry.sentAt / 1000, look: 'which method ends a Pod', entries: [entry],
  }));
}

function early(run: Run, stay: Stay): Failure[] {
  const { key, from, seconds: patience, isNewcomer, deletion } = stay;
  const due = from + patience * 1_000;
  if (deletion === undefined || deletion.at >= due) return [];
  const start = isNewcomer ? 'it came to the tainted node' : 'the taint';
  return [{
    expected: `${key} deleted at ${seconds(due)}+2s at most, not before `
      + seconds(due),
    happened: `deleted, ${seconds(deletion.at - from)} after ${start}`,
    at: deletion.at, look: whyEarly(run, stay), entries: [deletion.entry],
  }];
}

function whyEarly(run: Run, stay: Stay): string {
  const { pod: { metadata: { uid } }, from, isNewcomer } = stay;
  const before = staysIn(run).findLast(({ pod, to }) =>
    pod.metadata.uid === uid && to <= from);
  if (before !== undefined) {
    return before.to < from
      ? `what you remember of the taint that was gone at ${seconds(before.to)}`
      : 'whether its time runs while it bears all taints for ever';
  }
  return isNewcomer ? 'since when the clock of each Pod runs'
    : tolerationsText(stay);
}

function late(run: Run, stay: Stay): Failure[] {
  const { key, from, to, deletion } = stay;
  const { latest, lost, begun } = dueOf(run, stay);
  if (to <= latest) return [];
  return [{
    expected: `${key} deleted at ${seconds(latest - PATIENCE_MS)}+2s at most, `
      + `not before ${seconds(from + stay.seconds * 1_000)}`,
    happened: deletion === undefined
      ? 'still there' : `still there; deleted at ${seconds(deletion.at)}`,
    at: latest,
    look: lost !== undefined
      ? `what you do when a ${requestText(lost)} gets no answer`
      : begun !== undefined ? 'what your controller finds there when it begins'
        : whyLate(run, stay, latest),
  }];
}

interface Due extends Postponed {
  /** When the controller was replaced before its time was up. */
  readonly begun?: Millis;
}

/** Who is paused sees a taint, and its time run out, when it goes on. Who
 *  begins anew counts anew. */
function dueOf(run: Run, { key, from, to, secondsMost }: Stay): Due {
  const requests = requestsAbout(run, key);
  const dueFrom = (since: Millis): Due => {
    const over = dueBy(run, since, 0) + secondsMost * 1_000;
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
  if (change !== undefined) {
    return `why its time begins anew when ${change.by} writes to its ${
      change.resource === 'pods' ? 'Pod' : 'Node'} at ${
      seconds(change.at / 1000)}`;
  }
  const polled = polledPod(run, stay, latest);
  if (polled !== undefined) return waitText(polled);
  if (stay.isNewcomer && stay.deletion === undefined) {
    return 'who tells you of a Pod that comes after the taint';
  }
  return deletionsIn(run).length === 0
    ? 'since when you count its time, and by which clock'
    : tolerationsText(stay);
}

function tolerationsText({ taints, pod }: Stay): string {
  const texts = taints.map((taint) => {
    const time = toleratedSeconds([taint], pod.spec.tolerations);
    return `${taint.key} ${time === Infinity ? 'for ever' : `for ${time}s`}`;
  });
  return `its tolerations: it bears ${texts.join(', ')}`;
}

const untoleratedAtOnce: Check = {
  id: 'untolerated-at-once',
  sentence: 'A Pod that does not tolerate one of the taints is deleted '
    + 'within 2 s.',
  run(run) {
    const stays = staysIn(run).filter((stay) => stay.seconds === 0);
    for (const stay of stays) {
      const { key, taints, to } = stay;
      const { latest } = dueOf(run, stay);
      if (to <= latest) continue;
      const texts = taints.map((taint) => taint.key).join(', ');
      return fail({
        expected: `${key} deleted by ${seconds(latest)}`,
        happened: `still there; it does not tolerate all of: ${texts}`,
        at: latest,
        look: whyNotAtOnce(run, stay, latest),
      });
    }
    return pass(stays.some(({ deletion }) => deletion !== undefined));
  },
};

function waitText(polled: string): string {
  return `what you wait for: you kept asking for ${polled}`;
}

function whyNotAtOnce(run: Run, stay: Stay, latest: Millis): string {
  const { key, pod } = stay;
  const hadItsName = deletionsIn(run).some((deletion) =>
    deletion.key === key && deletion.at < latest
    && deletion.pod.metadata.uid !== pod.metadata.uid);
  if (hadItsName) return 'what you remember of an earlier Pod of that name';
  const polled = polledPod(run, stay, latest);
  return polled === undefined ? 'what you do where no toleration matches'
    : waitText(polled);
}

const foreverStays: Check = {
  id: 'forever-stays',
  sentence: 'A Pod that tolerates all taints without an end is never '
    + 'deleted.',
  run(run) {
    const stays = staysIn(run).filter((stay) => stay.seconds === Infinity);
    for (const { key, from, deletion } of stays) {
      if (deletion === undefined) continue;
      return fail({
        expected: `${key} to stay, taint or not`,
        happened: `deleted, ${seconds(deletion.at - from)} after the taint`,
        at: deletion.at,
        look: 'what a toleration without seconds means',
        entries: [deletion.entry],
      });
    }
    return pass(stays.some((stay) => isSpared(run, stay)));
  },
};

/** Whether the learner's controller deleted others from its node meanwhile. */
function isSpared(run: Run, { nodeName, from, to }: Stay): boolean {
  return deletionsIn(run).some(({ pod, at }) =>
    pod.spec.nodeName === nodeName && at >= from && at <= to);
}

const cancelsOnReturn: Check = {
  id: 'cancels-on-return',
  sentence: 'Where the taint has gone before the deadline, nobody is '
    + 'deleted.',
  run(run) {
    for (const deletion of deletionsIn(run)) {
      const { key, pod, at, entry } = deletion;
      const name = pod.spec.nodeName ?? '';
      const times = [at, at - NEWS_MS];
      if (times.some((time) => hasTaint(run, name, time))) continue;
      if (isHeardLate(run, name, at)) continue;
      const gone = lastSpanEnd(run, deletion);
      return fail({
        expected: `${key} to stay; ${name} has no NoExecute taint since `
          + seconds(gone),
        happened: 'deleted',
        at, look: 'who tells your clock that the taint is gone',
        entries: [entry],
      });
    }
    // A controller under which no Pod's time runs out has not spared this one.
    const timed = staysIn(run).filter(isTimed);
    return pass(timed.some(({ deletion }) => deletion !== undefined)
      && timed.some((stay) => isCancelled(run, stay)));
  },
};

/** Whether the Pod's taints went in time, and it outlived its deadline. */
function isCancelled(run: Run, stay: Stay): boolean {
  const { key, pod, from, to, secondsMost, deletion } = stay;
  const due = from + secondsMost * 1_000;
  return deletion === undefined && to < due
    && due <= run.endedAt
    && run.objectAt('pods', key, due)?.metadata.uid === pod.metadata.uid;
}

function hasTaint(run: Run, name: string, at: Millis): boolean {
  const node = run.objectAt<v1.Node>('nodes', name, at);
  return node !== undefined && noExecuteOf(node).length > 0;
}

/** Who was away hears of all changes at once when it goes on, and may act on a
 *  taint before it hears that it is gone. */
function isHeardLate(run: Run, name: string, at: Millis): boolean {
  const now = run.upBetween.findIndex(({ from, to }) => from <= at && at <= to);
  const [back, left] = [run.upBetween[now]?.from, run.upBetween[now - 1]?.to];
  return back !== undefined && left !== undefined && at - back <= NEWS_MS
    && taintedBetween(run, name, left - NEWS_MS, back);
}

function lastSpanEnd(run: Run, { pod, at }: Deletion): Millis {
  const { uid } = pod.metadata;
  const stay = staysIn(run).findLast((each) =>
    each.pod.metadata.uid === uid && each.to <= at);
  return stay?.to ?? 0;
}

const saysThenDeletes: Check = {
  id: 'says-then-deletes',
  sentence: 'The condition DisruptionTarget is stored before the delete, '
    + 'beside the others, and an Event tells of it.',
  run(run) {
    const lost = lostCondition(run) ?? falseAlarm(run);
    if (lost !== undefined) return fail(lost);
    for (const deletion of deletionsIn(run)) {
      const { key, pod, at, entry } = deletion;
      const condition = conditionOf(pod, 'DisruptionTarget');
      const isSaid = condition?.status === 'True'
        && condition.reason === WHY.reason;
      if (isSaid && isTold(run, deletion, at + AT_ONCE_MS)) continue;
      if (isSaid) {
        return fail({
          expected: `an Event about ${key}, reason TaintManagerEviction`,
          happened: 'deleted, and no Event says why',
          at, look: 'what kubectl describe would show', entries: [entry],
        });
      }
      return fail({
        expected: `${key} with DisruptionTarget, reason ${WHY.reason}, `
          + 'before it is deleted',
        happened: condition === undefined
          ? 'deleted without a word'
          : `deleted; the condition says ${condition.reason ?? 'nothing'}`,
        at, look: whyUnsaid(run, deletion), entries: [entry],
      });
    }
    return pass(deletionsIn(run).length > 0);
  },
};

function whyUnsaid(run: Run, { key, pod, at }: Deletion): string {
  if (conditionOf(pod, 'DisruptionTarget') !== undefined) {
    return 'what WHY says, and what your condition says';
  }
  const isUnderWay = statusRequests(run).some((entry) =>
    entry.key === key && entry.sentAt / 1000 <= at && entry.at / 1000 >= at);
  return isUnderWay ? 'what you wait for before you delete'
    : 'what you write before you delete';
}

/** A condition that somebody else had written, and that is gone. */
function lostCondition(run: Run): Failure | undefined {
  for (const entry of statusWrites(run)) {
    const [before, after] = [entry.before, entry.after].map((pod) =>
      ((pod as v1.Pod | undefined)?.status.conditions ?? [])
        .map(({ type }) => type));
    const gone = before!.filter((type) => !after!.includes(type));
    if (gone.length === 0 || entry.after === undefined) continue;
    return {
      expected: `${entry.key} to keep its other conditions`,
      happened: `${gone.join(', ')} gone from its status`,
      at: entry.at / 1000,
      look: 'what your patch does to the list of conditions',
      entries: [entry],
    };
  }
  return undefined;
}

function falseAlarm(run: Run): Failure | undefined {
  const alarm = falseAlarmIn(run);
  return alarm && {
    expected: `no Event that ${alarm.key} is evicted while it stays`,
    happened: 'told, and nothing was done about the Pod',
    at: alarm.at, look: 'when you tell of it', entries: [alarm.entry],
  };
}

const rightPod: Check = {
  id: 'right-pod',
  sentence: 'Each write carries the uid of the Pod that was meant, and it ends '
    + 'in its own time.',
  run(run) {
    const deletes = deleteRequests(run);
    const first = earliest([
      ...deletes.filter((entry) => !isOfOnePod(run, entry)).map(byName),
      ...statusRequests(run).filter((entry) => !isOfOnePod(run, entry))
        .map(byName),
      ...deletes.filter(({ request }) =>
        request.options?.gracePeriodSeconds === 0).map(byForce),
    ]);
    return first === undefined
      ? pass(deletionsIn(run).length > 0) : fail(first);
  },
};

/** Whether it means one Pod, and not whoever has that name by now. */
function isOfOnePod(
  run: Run,
  { key, request: { options, body } }: RequestEntry,
): boolean {
  // A resourceVersion means one Pod too, at one moment of it.
  const { uid, resourceVersion } = options?.preconditions ?? {};
  if (uid !== undefined || resourceVersion !== undefined) return true;
  const text = JSON.stringify(body ?? null);
  return text.includes('"resourceVersion"')
    || uidsOf(run, key).some((each) => text.includes(each));
}

function byName(entry: RequestEntry): Failure {
  const { key, sentAt, code } = entry;
  const what = requestText(entry);
  return {
    expected: `a ${what} of ${key} that carries its uid`,
    happened: `a ${what} by name`
      + (code === 0 ? '' : `; answered ${code}`),
    at: sentAt / 1000, look: 'who may have that name by now', entries: [entry],
  };
}

function requestText({ request: { verb, subresource } }: RequestEntry): string {
  return subresource === undefined ? verb : `${verb} of the ${subresource}`;
}

function byForce(entry: RequestEntry): Failure {
  return {
    expected: `${entry.key} to end in its own time`,
    happened: 'a delete with gracePeriodSeconds 0: the Pod is gone from the '
      + 'API, and may still run',
    at: entry.sentAt / 1000, look: 'the options of your delete',
    entries: [entry],
  };
}

export const checks: readonly Check[] = [
  waitsItsTime, untoleratedAtOnce, foreverStays, cancelsOnReturn,
  saysThenDeletes, rightPod,
].map(suite.extend);
