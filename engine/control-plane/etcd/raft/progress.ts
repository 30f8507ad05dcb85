// Tracks the replication progress of one follower, and chooses what the leader
// sends it next.
// Upstream: etcd-io/raft tracker/progress.go. In this simulator, there is no
// limit on in-flight messages, and a snapshot is sent like any other probe.

import { assert } from '../../../kernel/assert.ts';
import type { Log } from './log.ts';
import type { AppendReply, Body, Index } from './messages.ts';

export class Progress {
  /** The highest index of the leader's log that the follower has persisted. */
  match: Index = 0;
  /** The latest heartbeat round that the follower has acknowledged. */
  round = 0;
  /** Whether the follower has responded since the leader's last quorum
   *  check. */
  isActive = false;
  /** The index of the next entry to send. Always greater than `match`. */
  #next: Index;
  #toldCommit: Index = 0;
  /** While searching for the point where the logs match, the leader sends one
   *  probe and waits for the reply. After that, it streams entries without
   *  waiting. */
  #mode: 'probe' | 'probed' | 'stream' = 'probe';

  constructor(next: Index) {
    this.#next = next;
  }

  isOwedNews(log: Log): boolean {
    return this.#next <= log.last.index || this.#toldCommit < log.commit;
  }

  /** Returns the next message for the follower, or undefined while a probe is
   *  in flight. */
  nextMessage(log: Log, entriesMax: number): Body | undefined {
    if (this.#mode === 'probed') return undefined;
    assert(this.#next > this.match, 'acknowledged entries are not sent again');
    const index = this.#next - 1;
    const term = log.termAt(index);
    if (term === undefined || this.#mode === 'probe') this.#mode = 'probed';
    if (term === undefined) return { type: 'snapshot', snapshot: log.snapshot };
    const entries = log.slice(this.#next, index + entriesMax);
    this.#toldCommit = log.commit;
    if (this.#mode === 'stream') this.#next += entries.length;
    return {
      type: 'append', previous: { index, term }, entries, commit: log.commit,
    };
  }

  /** Allows another probe, in case the last one was lost. */
  resume(): void {
    if (this.#mode === 'probed') this.#mode = 'probe';
  }

  /** Processes an append reply. Returns false if it is stale. */
  take({ index, hint }: AppendReply): boolean {
    if (hint === undefined) {
      if (index <= this.match) return false;
      this.match = index;
      this.#next = Math.max(this.#next, index + 1);
      this.#mode = 'stream';
      return true;
    }
    const isLatest = this.#mode === 'stream'
      ? index > this.match : index === this.#next - 1;
    if (!isLatest) return false;
    this.#next = Math.max(this.match, hint) + 1;
    this.#mode = 'probe';
    return true;
  }
}
