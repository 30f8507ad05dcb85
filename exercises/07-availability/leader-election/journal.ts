// Judges a run in which the learner's manager and one of the engine's share the
// Lease of a cluster.

import type { Millis } from '#engine';
import { fail, pass, seconds, storedIn } from '#kit';
import type { JournalEntry, Outcome, Run, StoredEntry } from '#kit';
import type { Lease } from './contract.ts';

const MANAGER = 'kube-controller-manager';
const LEADS = 'successfully acquired lease';

/** Last renewal of a killed manager and its successor's first write, in seconds
 *  of the recording leader-election. A test holds them against its lines. */
export const RECORDED = { renewed: 35.227, taken: 52.872 } as const;
/** Bounds of that gap: the Lease's duration, and twice the longest wait more,
 *  for the look that sees the last renewal and for the one that takes. */
export const GAP_MS = { least: 15_000, most: 24_000 } as const;

/** Finds an instant at which two managers work. One that is frozen does not,
 *  and may stop in the instant of its thaw. */
export function checkOneLeader(run: Run): Outcome {
  const leaders = new Set<string>();
  const frozen = new Set<string>();
  let hasLed = false;
  let second: { at: number; entry: JournalEntry } | undefined;
  for (const entry of run.entries) {
    if (second !== undefined && entry.at > second.at) break;
    if (entry.kind === 'says' && entry.text.startsWith(LEADS)
      && entry.actor.startsWith(MANAGER)) {
      hasLed ||= entry.actor === run.actor;
      leaders.add(entry.actor);
    } else if (entry.kind === 'fault') {
      const { what, target } = entry;
      if (what === 'pause') frozen.add(target);
      else if (what === 'start') frozen.delete(target);
      else if (what === 'crash' || what === 'exit') leaders.delete(target);
    }
    const atWork = [...leaders].filter((name) => !frozen.has(name));
    second = atWork.length > 1 ? second ?? { at: entry.at, entry } : undefined;
  }
  if (second === undefined) return pass(hasLed && takeovers(run).length > 0);
  return fail({
    expected: 'one manager at work', at: second.at / 1_000,
    happened: 'yours and the other both run their controllers',
    look: 'who renewed the Lease last, and when', entries: [second.entry],
  });
}

/** Lists the learner's writes that follow one of the other manager, each with
 *  the time between the two. */
function takeovers(run: Run): { entry: StoredEntry; gap: Millis }[] {
  const writes = storedIn(run, 'leases.coordination.k8s.io')
    .filter(({ key }) => key === `kube-system/${MANAGER}`);
  return writes.slice(1).flatMap((entry, i) =>
    (entry.by === run.actor && writes[i]!.by !== run.actor
      ? [{ entry, gap: (entry.at - writes[i]!.at) / 1_000 }] : []));
}

/** Holds a run in which the other manager is killed against the recording. */
export function checkTakeover(run: Run): Outcome {
  const expected = `your name in the Lease ${GAP_MS.least / 1_000} to ${
    GAP_MS.most / 1_000} s after the last renewal, as after ${
    (RECORDED.taken - RECORDED.renewed).toFixed(1)} s in the recording, and `
    + 'one transition more';
  const look = 'the recording leader-election beside your run';
  const [first] = takeovers(run);
  if (first === undefined) {
    return fail({
      expected, happened: 'it is not there', at: run.endedAt, look, entries: [],
    });
  }
  const { entry, gap } = first;
  const [before = 0, after = 0] = [entry.before, entry.after]
    .map((lease) => (lease as Lease | undefined)?.spec.leaseTransitions);
  if (gap >= GAP_MS.least && gap <= GAP_MS.most && after === before + 1) {
    return pass();
  }
  return fail({
    expected, at: entry.at / 1_000, look, entries: [entry],
    happened: `it is there after ${seconds(gap)}, with ${after - before} more`,
  });
}
