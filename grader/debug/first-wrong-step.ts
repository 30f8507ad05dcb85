// Finds the first wrong step by comparing the learner's run with the reference
// solution's run. That step is either the action that a failed check points to,
// or an action that was due but missing. A step that is the same in both runs
// is never marked.

import { objectName, pairTimelines, partedRow } from '@clusterwright/engine';
import type { EntryOf, JournalEntry, PairedRow } from '@clusterwright/engine';
import type { Failure, Run } from '../kit/check.ts';

export interface MarkedTimeline {
  /** The steps of the learner's run and of the solution's run, paired into
   *  rows, in time order. */
  readonly rows: readonly PairedRow[];
  /** The row to mark as wrong, or undefined if no step differs. */
  readonly wrong?: PairedRow;
}

type Named = Pick<Failure, 'at' | 'entries'> & Partial<Failure>;

export function markedRows(
  run: Run, reference: Run, failure: Named,
): MarkedTimeline {
  const { actor } = run;
  const named = stepNamed(run, failure);
  const rows = pairTimelines(run.entries, reference.entries,
    { actor, named, around: failure.at });
  if (failure.expected === undefined) return { rows };
  const own = named === undefined
    ? undefined : doneRows(rows, named, run, reference);
  if (own?.wrong !== undefined) return own;
  const due = nearestTo(failure,
    rows.filter((row) => isMissing(row, run, failure.at)));
  // The learner's code took the step that was due, but not the way the
  // reference solution did, so mark that row.
  if (due?.yours !== undefined) return { rows, wrong: due };
  if (due !== undefined) {
    const wrong = { ...due, at: failure.at, referenceAt: due.at };
    return { rows: inOrder(rows, due, [wrong]), wrong };
  }
  const extra = nearestTo(failure, rows.filter((row) => row.actor === actor
    && row.reference === undefined && row.at <= failure.at
    && (named === undefined || row.entry !== named)));
  return extra === undefined ? { rows } : { rows, wrong: extra };
}

/** Returns the event log entry that a failure points to, if the learner's
 *  component caused that entry. Another component's step is only the trigger,
 *  not the mistake. */
export function stepNamed(
  { actor }: Run, { entries }: Pick<Failure, 'entries'>,
): JournalEntry | undefined {
  const entry = entries?.[0];
  const who = entry?.kind === 'stored' ? entry.by : entry?.actor;
  return who === actor ? entry : undefined;
}

/** If the learner's code and the solution make the same write within this many
 *  milliseconds, the two count as the same step. */
const APART_MS = 50;

/** Marks the learner's step as wrong, unless the reference solution took the
 *  same step. */
function doneRows(
  rows: readonly PairedRow[], named: JournalEntry, yours: Run, reference: Run,
): MarkedTimeline {
  const done = rows.find(({ entry }) => entry === named);
  if (done === undefined) return { rows };
  if (named.kind === 'request') {
    const wrong = askedRow(done, named, yours, reference);
    return wrong === undefined ? { rows }
      : { rows: inOrder(rows, done, [wrong]), wrong };
  }
  if (!done.isEqual) return { rows, wrong: done };
  const { at, referenceAt = at } = done;
  if (Math.abs(at - referenceAt) <= APART_MS) return { rows };
  const parted = partedRow(done);
  return { rows: inOrder(rows, done, parted), wrong: parted[0]! };
}

/** Returns the timeline row that marks the learner's request `named` as wrong,
 *  or undefined if the solution sent the same request at the same time. The
 *  send times must match exactly, since the cluster can change within a
 *  millisecond. */
function askedRow(
  row: PairedRow, named: EntryOf<'request'>, yours: Run, reference: Run,
): PairedRow | undefined {
  const same = nearestLike(named, reference);
  const at = same?.sentAt;
  if (at === named.sentAt) return undefined;
  // Pair the learner's request with the solution's only if no other request by
  // the learner is a closer match.
  const isIt = same !== undefined && nearestLike(same, yours) === named;
  return {
    ...row, at: named.sentAt / 1000, isEqual: false,
    ...isIt ? { referenceAt: same.sentAt / 1000 } : {},
  };
}

/** Finds the request in `run` that was sent closest in time to the given one,
 *  among those with the same sender, object, verb and status code. */
function nearestLike(
  { actor, key, code, request: { verb }, sentAt }: EntryOf<'request'>,
  run: Run,
): EntryOf<'request'> | undefined {
  const apart = (entry: EntryOf<'request'>): number =>
    Math.abs(entry.sentAt - sentAt);
  return run.of('request')
    .filter((each) => each.actor === actor && each.key === key
      && each.code === code && each.request.verb === verb)
    .toSorted((a, b) => apart(a) - apart(b))[0];
}

/** Whether the reference solution took this step by time `by` and the learner's
 *  code did not. */
function isMissing(row: PairedRow, { actor }: Run, by: number): boolean {
  return row.actor === actor && !row.isEqual && row.reference !== undefined
    && row.kind !== 'request' && row.at <= by
    && (row.yoursAt === undefined || row.yoursAt > by);
}

/** Returns the timeline row whose text shares the most words with the failure
 *  message. Ties go to the latest row, because earlier rows did not make the
 *  check fail. */
function nearestTo(
  { entries = [], expected = '', happened = '' }: Named,
  rows: readonly PairedRow[],
): PairedRow | undefined {
  const [entry] = entries;
  const object = entry?.kind === 'stored'
    ? wordsIn(objectName(entry.resource, entry.key)) : new Set<string>();
  const said = [object, wordsIn(expected), wordsIn(happened)];
  const score = ({ yours, reference }: PairedRow): number => {
    const words = wordsIn(yours ?? reference ?? '');
    return said.reduce((sum, each) => (
      sum + [...words].filter((word) => each.has(word)).length), 0);
  };
  return rows.toReversed().toSorted((a, b) => score(b) - score(a))[0];
}

function wordsIn(text: string): Set<string> {
  return new Set(text.match(/[\w-]+/g));
}

function inOrder(
  rows: readonly PairedRow[], old: PairedRow, now: readonly PairedRow[],
): PairedRow[] {
  return rows.flatMap((row) => (row === old ? now : [row]))
    .toSorted((a, b) => a.at - b.at);
}
