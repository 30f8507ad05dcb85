// When something has to be done by, if who is to do it may be away.

import type { EntryOf, Millis } from '@clusterwright/engine';
import type { Run } from './check.ts';
import { requestsIn } from './journal-queries.ts';

/** The time by which the learner's actor has had `ms` in one piece, from
 *  `at` on, in which it was neither down nor paused and did not begin anew.
 *  Infinity if it never came back. */
export function dueBy(run: Run, at: Millis, ms: Millis): Millis {
  const pieces = piecesOf(run).filter(({ to }) => to > at);
  for (const { from, to } of pieces) {
    const start = Math.max(at, from);
    // What would come after the run's end is late for nobody.
    if (to - start >= ms || to === run.endedAt) return start + ms;
  }
  return at >= run.endedAt ? at + ms : Infinity;
}

function piecesOf({ upBetween, begins }: Run) {
  return upBetween.flatMap(({ from, to }) => {
    const cuts = begins.filter((begin) => begin > from && begin < to);
    return [from, ...cuts].map((cut, i) => ({ from: cut, to: cuts[i] ?? to }));
  });
}

/** What got no answer until then is given up. */
const ANSWER_MS: Millis = 30_000;

type Request = EntryOf<'request'>;

export interface Postponed {
  readonly latest: Millis;
  /** The last request that postponed it. */
  readonly lost?: Request;
}

/** What was due by `latest`, where some of these requests got no answer: who
 *  waits for one learns after half a minute that there is none, and then has
 *  `ms` to ask again. Only those under way after `since` count. Who began anew
 *  may have waited, too, which leaves no trace. */
export function postponed(
  run: Run,
  latest: Millis,
  { since, ms, requests }: {
    readonly since: Millis;
    readonly ms: Millis;
    readonly requests: readonly Request[];
  },
): Postponed {
  const losses = requests.filter(({ code }) => code === 0).map((lost) =>
    ({ from: lost.sentAt / 1000, to: lost.at / 1000, lost }));
  const begins = run.begins.filter((begin) => mayHaveWaited(run, begin))
    .map((begin) => ({ from: begin - ANSWER_MS, to: begin, lost: undefined }));
  let due: Postponed = { latest };
  for (const { from, to, lost } of [...losses, ...begins]
    .sort((a, b) => a.to - b.to)) {
    const again = dueBy(run, to, ms);
    if (to <= since || from > due.latest || again <= due.latest) continue;
    due = { latest: again, ...lost === undefined ? {} : { lost } };
  }
  return due;
}

/** The deadline for something that the learner's component must do within `ms`
 *  after `since`. It is extended for the time in which the component was down,
 *  paused or waiting for a response that was lost. */
export function deadlineFor(
  run: Run,
  since: Millis,
  ms: Millis,
  requests: readonly Request[] = requestsIn(run),
): Millis {
  return postponed(run, dueBy(run, since, ms), { since, ms, requests }).latest;
}

/** Whether more was to get lost by then than the actor has been told of. */
function mayHaveWaited(run: Run, begin: Millis): boolean {
  const faults = run.of('fault').filter(({ what, at }) =>
    what.startsWith('lose') && at / 1000 <= begin);
  const told = run.of('request').filter(({ actor, code, at }) =>
    actor === run.actor && code === 0 && at / 1000 <= begin);
  return faults.length > told.length;
}
