// Stores a Raft member's persistent state in a single write-ahead log.
// Upstream: etcd server/storage/wal and storage.go. In this simulator, the
// snapshot is the file's first record, so one file replacement updates both the
// snapshot and the log.

import type { Call } from '../../kernel/call.ts';
import type { Disk } from '../../machinery/contract/disk.ts';
import type {
  HardState, Entry, Index, Membership, Ready, Snapshot, Stored,
} from './raft/index.ts';
import { readRecords, seal } from './wal-records.ts';

export type RaftRecord =
  | { readonly snapshot: Snapshot } | { readonly ballot: HardState }
  | { readonly entry: Entry } | { readonly commit: Index };

const LOG = 'wal';

/** Returns the WAL records for a Ready (a batch of Raft work). They are ordered
 *  so that a crash after any record leaves a valid state: the term comes before
 *  the entries, and the entries come before the commit index. */
export function recordsOf(ready: Ready): RaftRecord[] {
  const { snapshot, ballot, entries, commit } = ready;
  return [
    ...snapshot === undefined ? [] : [{ snapshot }],
    ...ballot === undefined ? [] : [{ ballot }],
    ...entries.map((entry) => ({ entry })),
    ...commit === undefined ? [] : [{ commit }],
  ];
}

/** Rebuilds the persistent state from WAL records. `membership` applies if
 *  there is no snapshot yet. */
export function storedIn(
  records: readonly RaftRecord[], membership: Membership,
): Stored {
  let snapshot: Snapshot = { index: 0, term: 0, membership };
  let ballot: HardState = { term: 0 };
  let commit = 0;
  const entries: Entry[] = [];
  for (const record of records) {
    if ('snapshot' in record) snapshot = record.snapshot;
    else if ('ballot' in record) ballot = record.ballot;
    else if ('commit' in record) commit = record.commit;
    else {
      entries.length = record.entry.index - snapshot.index - 1;
      entries.push(record.entry);
    }
  }
  return { snapshot, ballot, entries, commit };
}

/** Reads the persistent state from disk. Throws if a record is corrupt. */
export function recover(
  disk: Disk, membership: Membership, say: (text: string) => void,
): Stored {
  const { records, cut } = readRecords(disk, LOG);
  if (cut !== undefined) say(cut);
  // Sync the file to disk. The member is about to acknowledge all of its
  // records, and some may have been left in the page cache by the previous
  // process.
  void disk.replace(LOG, records.map(seal));
  return storedIn(records as readonly RaftRecord[], membership);
}

/** Writes a Ready (a batch of Raft work) to the WAL. Returns the disk sync to
 *  wait for, if one is needed. */
export function save(disk: Disk, ready: Ready): Call<void> | undefined {
  const records = recordsOf(ready).map(seal);
  if (ready.snapshot !== undefined) return disk.replace(LOG, records);
  for (const record of records) disk.append(LOG, record);
  const mustSync = ready.ballot !== undefined || ready.entries.length > 0;
  return mustSync ? disk.sync(LOG) : undefined;
}
