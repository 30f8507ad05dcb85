// Reads the journal of several schedulers as that of one, which is replaced
// each time that another replica takes the Lease.

import { CRASHES } from '../../../machinery/contract/journal.ts';
import type { JournalEntry } from '../../../machinery/contract/journal.ts';
import { SAID } from '../../../machinery/contract/replica-names.ts';
import { SCHEDULER } from './attempts.ts';

/** Gives each entry in its place; those of the latest leader bear the name of a
 *  single scheduler. */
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
      // One that starts anew only stands by.
      if ([...CRASHES, 'stop', 'exit'].includes(what)) leader = undefined;
      return { ...entry, hits: [SCHEDULER] };
    }
    if (entry.kind === 'stored' && entry.by === leader) {
      return { ...entry, by: SCHEDULER };
    }
    return actor === leader ? { ...entry, actor: SCHEDULER } : entry;
  });
}
