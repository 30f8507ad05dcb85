// Rewrites the journal (the simulation's event log) so that several scheduler
// replicas look like a single scheduler. That scheduler appears to be replaced
// whenever another replica acquires the leader election Lease.

import { CRASHES } from '../../../machinery/contract/journal.ts';
import type { JournalEntry } from '../../../machinery/contract/journal.ts';
import { SAID }
  from '../../../machinery/contract/control-plane-replica-names.ts';
import { SCHEDULER } from './attempts.ts';

/** Returns the event log with the entries of the current leader attributed to
 *  'kube-scheduler'. Every entry keeps its position. */
export function withOneScheduler(
  entries: Iterable<JournalEntry>,
): JournalEntry[] {
  let leader: string | undefined;
  return Array.from(entries, (entry): JournalEntry => {
    const { index, at, cause, actor } = entry;
    if (entry.kind === 'says' && actor.startsWith(`${SCHEDULER}/`)
      && entry.text.startsWith(SAID.leads)) {
      leader = actor;
      const head = { index, at, cause, actor: 'world', target: SCHEDULER };
      return { ...head, kind: 'fault', what: 'replace' };
    }
    if (leader === undefined) return entry;
    if (entry.kind === 'fault') {
      const { what, target, hits = [target] } = entry;
      if (!hits.includes(leader)) return entry;
      // A restarted replica comes back as a standby, not as the leader.
      if ([...CRASHES, 'stop', 'exit'].includes(what)) leader = undefined;
      return { ...entry, hits: [SCHEDULER] };
    }
    if (entry.kind === 'stored' && entry.by === leader) {
      return { ...entry, by: SCHEDULER };
    }
    return actor === leader ? { ...entry, actor: SCHEDULER } : entry;
  });
}
