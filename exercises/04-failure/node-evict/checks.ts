// The six checks of stage three, in the order in which they are reported.

import { conditionOf } from '#engine';
import type { Millis, v1 } from '#engine';
import { fail, pass, seconds } from '#kit';
import type { Check, Failure, RequestEntry, Run } from '#kit';
import { suite } from './cases.ts';
import { earliest, requestText, untoleratedAtOnce, waitsItsTime }
  from './checks/timing.ts';
import { WHY } from './contract.ts';
import {
  deleteRequests, deletionsIn, falseAlarmIn, isTimed, isTold, noExecuteOf,
  statusRequests, statusWrites, stayBefore, staysIn, taintedBetween, uidsOf,
} from './journal.ts';
import type { Deletion, Stay } from './journal.ts';

/** Until an Event is stored that was sent before the delete. */
const AT_ONCE_MS: Millis = 1_000;
/** Between a change of a node and your hearing of it. */
const NEWS_MS: Millis = 100;

const foreverStays: Check = {
  id: 'forever-stays',
  sentence: 'A Pod that tolerates every taint without a time limit is never '
    + 'deleted.',
  run(run) {
    const stays = staysIn(run).filter((stay) => stay.seconds === Infinity);
    for (const stay of stays) {
      const { key, from, deletion } = stay;
      // cancels-on-return reports a timer that outlived its taint.
      if (deletion === undefined || wasTimed(run, stay)) continue;
      return fail({
        expected: `Pod ${key} to stay, because it tolerates its node's taints `
          + 'indefinitely',
        happened: `you deleted it after ${seconds(deletion.at - from)}`,
        at: deletion.at,
        look: 'how you treat a toleration without tolerationSeconds',
        entries: [deletion.entry],
      });
    }
    return pass(stays.some((stay) => isSpared(run, stay)));
  },
};

function wasTimed(run: Run, stay: Stay): boolean {
  const before = stayBefore(run, stay);
  return before !== undefined && isTimed(before);
}

/** Finds a Pod that was deleted after the taint that limited its time was
 *  removed, while it tolerated the remaining ones indefinitely. */
function staleTimer(run: Run): Failure | undefined {
  const stay = staysIn(run).find((each) => each.seconds === Infinity
    && each.deletion !== undefined && wasTimed(run, each));
  return stay?.deletion && {
    expected: `Pod ${stay.key} to stay, because it has had no time limit `
      + `since ${seconds(stay.from)}`,
    happened: 'you deleted it',
    at: stay.deletion.at,
    look: "whether you cancel its timer when its deadline becomes 'never'",
    entries: [stay.deletion.entry],
  };
}

/** Whether the learner's controller deleted others from its node meanwhile. */
function isSpared(run: Run, { nodeName, from, to }: Stay): boolean {
  return deletionsIn(run).some(({ pod, at }) =>
    pod.spec.nodeName === nodeName && at >= from && at <= to);
}

const cancelsOnReturn: Check = {
  id: 'cancels-on-return',
  sentence: 'A Pod is not deleted if its node has no NoExecute taint, or '
    + 'loses it before the deadline.',
  run(run) {
    for (const deletion of deletionsIn(run)) {
      const { key, pod, at, entry } = deletion;
      const name = pod.spec.nodeName ?? '';
      const times = [at, at - NEWS_MS];
      if (times.some((time) => hasTaint(run, name, time))) continue;
      if (isHeardLate(run, name, at)) continue;
      const gone = lastSpanEnd(run, deletion);
      return fail({
        expected: `Pod ${key} to stay, because ${name} has had no NoExecute `
          + `taint since ${seconds(gone)}`,
        happened: 'you deleted it',
        at, look: whyUntainted(run, name, at),
        entries: [entry],
      });
    }
    const stale = staleTimer(run);
    if (stale !== undefined) return fail(stale);
    // A controller under which no Pod's time runs out has not spared this one.
    const timed = staysIn(run).filter(isTimed);
    return pass(timed.some(({ deletion }) => deletion !== undefined)
      && timed.some((stay) => isCancelled(run, stay)));
  },
};

function whyUntainted(run: Run, name: string, at: Millis): string {
  const [other] = run.objectAt<v1.Node>('nodes', name, at)?.spec?.taints ?? [];
  return other === undefined
    ? "whether you test the node's current taints before evicting"
    : `whether you ignore taints with other effects, such as ${other.key}:${
      other.effect}`;
}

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
  sentence: 'Before a Pod is deleted, it gets an Event and a DisruptionTarget '
    + 'condition, and it keeps its other conditions.',
  run(run) {
    const lost = lostCondition(run) ?? falseAlarm(run);
    if (lost !== undefined) return fail(lost);
    for (const deletion of deletionsIn(run)) {
      const { key, pod, at, entry } = deletion;
      const condition = conditionOf(pod, 'DisruptionTarget');
      const isSaid = condition?.status === 'True'
        && condition.reason === WHY.reason && condition.message === WHY.message;
      if (isSaid && isTold(run, deletion, at + AT_ONCE_MS)) continue;
      if (isSaid) {
        return fail({
          expected: `a TaintManagerEviction Event for Pod ${key}`,
          happened: 'you deleted the Pod without one',
          at, look: 'whether you call events.event before the delete',
          entries: [entry],
        });
      }
      return fail({
        expected: `Pod ${key} to have the condition DisruptionTarget=True, `
          + 'with the reason and message in WHY, before it is deleted',
        happened: condition === undefined
          ? 'you deleted it without that condition'
          : `the condition is ${condition.status}, with the reason "${
            condition.reason ?? ''}" and message "${condition.message ?? ''}"`,
        at, look: whyUnsaid(run, deletion), entries: [entry],
      });
    }
    return pass(deletionsIn(run).length > 0);
  },
};

function whyUnsaid(run: Run, { key, pod, at }: Deletion): string {
  if (conditionOf(pod, 'DisruptionTarget') !== undefined) {
    return 'the fields of your condition, and whether you always write it';
  }
  const isUnderWay = statusRequests(run).some((entry) =>
    entry.key === key && entry.sentAt / 1000 <= at && entry.at / 1000 >= at);
  return isUnderWay ? 'whether you await the status patch before the delete'
    : "whether you patch the Pod's status before the delete";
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
      expected: `Pod ${entry.key} to keep its other conditions`,
      happened: `your write removed ${gone.join(', ')}`,
      at: entry.at / 1000,
      look: 'the type of your patch: only a strategic one merges lists',
      entries: [entry],
    };
  }
  return undefined;
}

function falseAlarm(run: Run): Failure | undefined {
  const alarm = falseAlarmIn(run);
  return alarm && {
    expected: `no eviction Event for Pod ${alarm.key} until it is evicted`,
    happened: 'you recorded one, but did not evict the Pod then',
    at: alarm.at, look: 'whether you record the Event only at the deadline',
    entries: [alarm.entry],
  };
}

const rightPod: Check = {
  id: 'right-pod',
  sentence: 'Every status write and delete identifies its Pod by uid, and no '
    + 'delete is forced.',
  run(run) {
    const deletes = deleteRequests(run);
    const first = earliest([
      ...deletes.filter((entry) => !isOfOnePod(run, entry)).map(byName),
      ...statusRequests(run).filter((entry) => !isOfOnePod(run, entry))
        .map(byName),
      ...deletes.filter(({ request }) =>
        request.options?.gracePeriodSeconds === 0).map(byForce),
      ...deletes.flatMap((entry) => otherGrace(run, entry)),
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
  const { key, sentAt, request: { verb } } = entry;
  return {
    expected: `the ${requestText(entry)} for Pod ${key} to include its uid`,
    happened: 'it has only the name, so it could hit a new Pod with that name',
    at: sentAt / 1000,
    look: verb === 'delete' ? 'whether you pass preconditions: { uid }'
      : 'whether the request includes metadata: { uid }',
    entries: [entry],
  };
}

function byForce(entry: RequestEntry): Failure {
  return {
    expected: `Pod ${entry.key} to get its own grace period`,
    happened: 'you forced the delete, which removes the Pod while its '
      + 'containers may still be running',
    at: entry.sentAt / 1000,
    look: 'the gracePeriodSeconds option of your delete',
    entries: [entry],
  };
}

/** Fails a delete that replaces the Pod's grace period without forcing it. */
function otherGrace(run: Run, entry: RequestEntry): Failure[] {
  const at = entry.sentAt / 1000;
  const given = entry.request.options?.gracePeriodSeconds;
  const own = run.objectAt<v1.Pod>('pods', entry.key, at)
    ?.spec.terminationGracePeriodSeconds;
  if (!given || own === undefined || given === own) return [];
  return [{
    expected: `Pod ${entry.key} to get its own grace period of ${own}s`,
    happened: `your delete gave it ${given}s`,
    at, look: 'the gracePeriodSeconds option of your delete', entries: [entry],
  }];
}

export const checks: readonly Check[] = [
  waitsItsTime, untoleratedAtOnce, foreverStays, cancelsOnReturn,
  saysThenDeletes, rightPod,
].map(suite.extend);
