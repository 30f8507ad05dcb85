// One member's copy of the Raft log: a snapshot and the entries after it.
// Upstream: etcd-io/raft log.go and log_unstable.go. Unlike upstream, all
// entries stay in memory, and a single index marks where the unpersisted
// entries begin.

import { assert } from '../../../kernel/assert.ts';
import type {
  Entry, Index, Membership, Position, Snapshot, Term,
} from './messages.ts';

export class Log {
  /** The latest snapshot. Some of the entries that it covers may still be
   *  retained. */
  snapshot: Snapshot;
  /** The commit index. Entries up to here are persisted on a majority and never
   *  change. */
  commit: Index;
  /** The index of the first entry not yet handed to the disk. */
  unsaved: Index;
  /** The index and term just before the first of `#entries`. */
  #base: Position;
  #entries: Entry[] = [];
  /** The membership changes after the snapshot. */
  #changes: Entry[] = [];

  constructor(snapshot: Snapshot, entries: readonly Entry[]) {
    this.snapshot = snapshot;
    this.#base = { index: snapshot.index, term: snapshot.term };
    this.commit = snapshot.index;
    this.unsaved = Infinity;
    this.append(entries);
    this.unsaved = this.last.index + 1;
  }

  get last(): Position {
    const { index, term } = this.#entries.at(-1) ?? this.#base;
    return { index, term };
  }

  /** Returns an entry's term, or undefined if the entry does not exist yet or
   *  was compacted. */
  termAt(index: Index): Term | undefined {
    const base = this.#base;
    return index === base.index
      ? base.term : this.#entries[index - base.index - 1]?.term;
  }

  has({ index, term }: Position): boolean {
    return this.termAt(index) === term;
  }

  /** Returns the entries from `from` through `to`, inclusive. */
  slice(from: Index, to: Index = Infinity): readonly Entry[] {
    const first = this.#base.index + 1;
    assert(from >= first, 'nobody asks for entries that were compacted');
    return this.#entries.slice(from - first, Math.max(0, to - first + 1));
  }

  get membership(): Membership {
    return this.#changes.at(-1)?.membership ?? this.snapshot.membership;
  }

  membershipAt(index: Index): Membership {
    return this.#changes.findLast((entry) => entry.index <= index)?.membership
      ?? this.snapshot.membership;
  }

  get isMembershipCommitted(): boolean {
    return (this.#changes.at(-1)?.index ?? 0) <= this.commit;
  }

  /** Appends entries, first truncating the log at the index of the first
   *  one. */
  append(entries: readonly Entry[]): void {
    const [first] = entries;
    if (first === undefined) return;
    assert(first.index > this.commit, 'a committed entry is never replaced');
    assert(first.index <= this.last.index + 1, 'a log never has a gap');
    if (first.index <= this.last.index) {
      this.#entries.length = first.index - this.#base.index - 1;
      this.#changes = this.#changes.filter(({ index }) => index < first.index);
    }
    for (const entry of entries) {
      this.#entries.push(entry);
      if (entry.membership !== undefined) this.#changes.push(entry);
    }
    this.unsaved = Math.min(this.unsaved, first.index);
  }

  commitTo(index: Index): void {
    assert(index <= this.last.index, 'only what is there is committed');
    this.commit = Math.max(this.commit, index);
  }

  /** After a rejected append, returns the highest index at which this log may
   *  match the leader's. Terms never decrease along a log, so an entry with a
   *  term above `term` cannot match. */
  mayAgreeAt({ index, term }: Position): Index {
    let at = Math.min(index - 1, this.last.index);
    while ((this.termAt(at) ?? 0) > term) at -= 1;
    return at;
  }

  /** Takes a snapshot at `index` and discards the entries that it covers. The
   *  last `kept` of them are retained for followers that lag slightly
   *  behind. */
  compact(index: Index, data: unknown, kept: number): void {
    assert(index <= this.commit, 'a snapshot has committed entries alone');
    const membership = this.membershipAt(index);
    this.snapshot = { index, term: this.termAt(index)!, membership, data };
    this.#changes = this.#changes.filter((entry) => entry.index > index);
    const base = Math.max(this.#base.index, index - kept);
    const term = this.termAt(base)!;
    this.#entries = this.#entries.slice(base - this.#base.index);
    this.#base = { index: base, term };
  }
}
