// Works out why a silent node was not reported in time, so that the verdict can
// name the rule that was broken.

import { readyStatus } from '#engine';
import type { Millis, v1 } from '#engine';
import { seconds } from '#kit';
import type { Run } from '#kit';
import { marksIn, readyAt, statusRequests, writesBetween }
  from '../journal.ts';
import type { Quiet } from '../journal.ts';

export const GRACE_MS: Millis = 50_000;
/** How often the harness calls the learner's `pass`. */
const LOOK_MS: Millis = 5_000;

const SINCE_WHEN = 'when you start counting a silence, and whether you '
  + 'measure it with now alone';

interface Cause {
  /** A clause to append to the failure's `happened` text. */
  readonly clue: string;
  readonly look: string;
}

export function causeOf(
  run: Run, { nodeName: name, begunAt, until }: Quiet, latest: Millis,
): Cause {
  const status = statusCause(run, name, begunAt, latest);
  if (status !== undefined) return status;
  const marks = marksIn(run);
  // If the code never reported a node with a Ready condition, its basic timing
  // is at fault, and the more specific causes below would mislead.
  if (!marks.some(({ entry }) => readyStatus(entry.before as v1.Node))) {
    return { clue: '', look: SINCE_WHEN };
  }
  const other = marks.find(({ nodeName, at }) =>
    nodeName !== name && at > latest - LOOK_MS && at <= latest);
  const late = marks.find(({ nodeName, at }) =>
    nodeName === name && at > latest && at <= until);
  const clue = late === undefined ? '' : ` (you reported it at ${
    seconds(late.at)})`;
  if (readyAt(run, name, latest) === 'False') {
    const look = 'whether a node with Ready=False also times out after graceMs';
    return { clue, look };
  }
  if (other !== undefined) {
    return {
      clue: `, although you reported ${other.nodeName} at ${seconds(other.at)}`,
      look: 'whether each call to pass tests every node',
    };
  }
  const write = writesBetween(run, name, begunAt, latest)
    .find(({ by, subresource }) =>
      by !== run.actor && subresource === undefined);
  if (write !== undefined && (late === undefined
    || late.at - write.at / 1000 > GRACE_MS)) {
    return {
      clue: ` (${write.by} changed the Node at ${seconds(write.at / 1000)})`,
      look: 'what you count as a heartbeat: only a Lease renewal is one',
    };
  }
  if (late !== undefined) {
    return { clue, look: 'how you compare the silence with the grace period' };
  }
  const old = marks.findLast(({ nodeName, at }) =>
    nodeName === name && at < begunAt);
  return old === undefined
    ? { clue, look: SINCE_WHEN }
    : {
      clue: ` (it had recovered from an earlier timeout at ${seconds(old.at)})`,
      look: 'whether you can report the same node a second time',
    };
}

/** Looks for two events that may have wrongly reset the learner's timer: a
 *  failed status update, or a Ready change well after the last heartbeat. */
function statusCause(
  run: Run, name: string, begunAt: Millis, latest: Millis,
): Cause | undefined {
  const failed = statusRequests(run).find(({ key, code, at }) =>
    key === name && (code === 0 || code >= 400)
    && at / 1000 > begunAt && at / 1000 <= latest);
  if (failed !== undefined) {
    return {
      clue: ` (you reported it at ${
        seconds(failed.sentAt / 1000)}, but the harness's write failed)`,
      look: 'whether you keep reporting a node until it is Unknown',
    };
  }
  const change = writesBetween(run, name, begunAt + 2 * LOOK_MS, latest)
    .find(({ by, subresource, before, after }) =>
      by !== run.actor && subresource === 'status'
      && readyStatus(before as v1.Node) !== readyStatus(after as v1.Node));
  const isRestarted = change !== undefined && marksIn(run).some((mark) =>
    mark.nodeName === name && mark.at > change.at / 1000 + GRACE_MS);
  return !isRestarted ? undefined : {
    clue: ` (the condition changed at ${seconds(change.at / 1000)})`,
    look: 'whether a change of the Ready condition restarts your count: only a '
      + 'Lease renewal is a heartbeat',
  };
}
