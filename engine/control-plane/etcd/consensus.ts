// Connects an etcd member's requests to Raft. A write waits until it is
// committed and applied, and a read waits until the local copy is up to date.
// Upstream: etcd server/etcdserver v3_server.go
// (processInternalRaftRequestOnce, linearizableReadLoop) and server.go
// (applyAll). This version differs in four ways:
// - A lease's ID is the index of its log entry.
// - Lease keep-alives go through the log.
// - Restoring a snapshot closes all watches.
// - There are no special error messages for a leader change.

import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../kernel/time.ts';
import { ApiError } from '../../machinery/api/errors.ts';
import type { ServerStream } from '../../machinery/contract/component.ts';
import type {
  LeaseId, StorageAnswer, WatchRequest,
} from '../apiserver/store/storage.ts';
import { WaitList } from './wait-list.ts';
import type {
  Entry, Index, MemberId, Membership, Read, Snapshot, Status,
} from './raft/index.ts';
import { ELECTION_MS, RaftNode } from './raft-node.ts';
import type { Applier, MemberContext } from './raft-node.ts';
import { recover } from './raft-storage.ts';
import { refusal, Replica } from './replica.ts';
import type { Proposal, ReplicaSnapshot } from './replica.ts';
import { createStore } from './store.ts';

export type Write =
  | Exclude<Proposal, { readonly grant: LeaseId }>
  | { readonly ttlSeconds: number }
  | { readonly keepAlive: LeaseId };

interface Proposed {
  /** The request ID. The member that proposed the entry uses this ID to find
   *  the client that is waiting for the result. */
  readonly id: string;
  readonly write: Write;
}

/** The request timeout: 5 s for queueing and disk I/O, plus two election
 *  timeouts. */
export const REQUEST_MS: Millis = 5_000 + 2 * ELECTION_MS;
const READ_AGAIN_MS: Millis = 500;
/** After this long without a leader, watches are closed so that their clients
 *  move to a member that still receives updates. */
const WATCH_WITHOUT_LEADER_MS: Millis = 3 * ELECTION_MS;

/** Creates the error for a request that definitely had no effect. */
export function declined(words: string): ApiError {
  return new ApiError('ServiceUnavailable', `etcdserver: ${words}`);
}

export function dropped(): ApiError {
  return new ApiError('ServiceUnavailable', 'raft proposal dropped');
}

export class Consensus implements Applier {
  readonly node: RaftNode;
  replica: Replica;
  readonly #ctx: MemberContext;
  readonly #snapshotCount: number;
  /** A random per-process prefix for request IDs, so that none is reused after
   *  a restart. */
  readonly #life: string;
  #ids = 0;
  readonly #answers: WaitList<StorageAnswer>;
  readonly #vouched: WaitList<Index>;
  /** The requests that are blocked in until(). `#conditions` holds the
   *  condition that each one is waiting for. */
  readonly #held: WaitList<true>;
  readonly #conditions = new Map<string, () => boolean>();
  readonly #watches = new Set<ServerStream>();
  #applied: Index;
  #snapshotAt: Index;
  #leader: MemberId | undefined;
  #leaderSeenAt: Millis;
  /** The earliest time at which the leader next checks for expired leases. */
  #revokesAt: Millis = -Infinity;

  constructor(ctx: MemberContext, first: Membership, snapshotCount: number) {
    const { clock } = ctx;
    this.#ctx = ctx;
    this.#snapshotCount = snapshotCount;
    this.#life = `${ctx.name}/${ctx.random.integer(0, 0x7fffffff)}`;
    this.#answers = new WaitList(clock);
    this.#vouched = new WaitList(clock);
    this.#held = new WaitList(clock);
    this.#leaderSeenAt = clock.now();
    const stored = recover(ctx.disk, first, ctx.log);
    this.replica = this.#replicaOf(stored.snapshot);
    this.#applied = this.#snapshotAt = stored.snapshot.index;
    this.node = new RaftNode(ctx, stored, this);
  }

  // ---- for requests ----

  /** Proposes a write and waits for its result. An ApiError means that nothing
   *  was proposed. After any other Error, the write may still be applied. */
  *write(write: Write): Process<StorageAnswer> {
    const deadline = this.#ctx.clock.now() + REQUEST_MS;
    yield* this.#needLeader(deadline);
    const proposed: Proposed = { id: this.#nextId(), write };
    let isTaken = true as boolean;
    const answer = yield* this.#answers.wait(proposed.id, deadline, () => {
      isTaken = this.node.act((raft) => raft.propose(proposed));
      if (!isTaken) this.#answers.settle(proposed.id, undefined);
    });
    if (answer !== undefined) return answer;
    if (!isTaken) throw dropped();
    throw new Error('etcdserver: request timed out');
  }

  /** Waits until this member has applied every write acknowledged before the
   *  call, which makes a read linearizable. */
  *catchUp(): Process {
    const { clock } = this.#ctx;
    const deadline = clock.now() + REQUEST_MS;
    const id = this.#nextId();
    let index: Index | undefined;
    while (index === undefined && clock.now() < deadline) {
      yield* this.#needLeader(deadline);
      const again = Math.min(deadline, clock.now() + READ_AGAIN_MS);
      index = yield* this.#vouched.wait(id, again, () => {
        this.node.act((raft) => raft.readIndex(id));
      });
    }
    const needed = index ?? Infinity;
    if (yield* this.until(() => this.#applied >= needed, deadline)) return;
    throw declined('request timed out');
  }

  /** Waits until `holds` returns true. Returns false if the deadline passes
   *  first. */
  *until(holds: () => boolean, deadline: Millis): Process<boolean> {
    if (holds()) return true;
    const id = this.#nextId();
    this.#conditions.set(id, holds);
    const isSo = yield* this.#held.wait(id, deadline, () => {});
    this.#conditions.delete(id);
    return isSo === true;
  }

  watch(request: WatchRequest, stream: ServerStream): void {
    if (this.node.status.leader === undefined) throw declined('no leader');
    this.replica.watch(request, stream);
    this.#watches.add(stream);
    stream.onClosed(() => this.#watches.delete(stream));
  }

  *#needLeader(deadline: Millis): Process {
    const hasLeader = (): boolean => this.node.status.leader !== undefined;
    if (yield* this.until(hasLeader, deadline)) return;
    throw declined('request timed out');
  }

  #nextId(): string {
    this.#ids += 1;
    return `${this.#life}/${this.#ids}`;
  }

  // ---- for Raft ----

  restore(snapshot: Snapshot): void {
    this.replica = this.#replicaOf(snapshot);
    this.#applied = this.#snapshotAt = snapshot.index;
    this.#ctx.log(`is sent a snapshot at index ${snapshot.index}`);
    this.#endWatches('the store was replaced by a snapshot');
  }

  apply({ index, data }: Entry): void {
    this.#applied = index;
    if (data === undefined) return;
    const { id, write } = data as Proposed;
    this.#answers.settle(id, this.#done(write, index));
  }

  mayRead({ id, index }: Read): void {
    this.#vouched.settle(id, index);
  }

  look({ leader }: Status): void {
    const { clock, name } = this.#ctx;
    const now = clock.now();
    // A new leader renews all leases, because clients could not renew them
    // during the election.
    if (leader === name && this.#leader !== name) {
      this.replica.leases.renewAll(now);
    }
    this.#leader = leader;
    if (leader !== undefined) this.#leaderSeenAt = now;
    else if (now - this.#leaderSeenAt >= WATCH_WITHOUT_LEADER_MS) {
      this.#endWatches('no leader');
    }
    for (const [id, holds] of this.#conditions) {
      if (holds()) this.#held.settle(id, true);
    }
    if (leader === name) this.#expireLease(now);
    if (this.#applied - this.#snapshotAt >= this.#snapshotCount) {
      this.#snapshot();
    }
  }

  #done(write: Write, index: Index): StorageAnswer {
    const { replica } = this;
    if ('ttlSeconds' in write) return replica.apply({ ...write, grant: index });
    if ('revoke' in write && !replica.leases.has(write.revoke)) {
      return { refused: 'lease-not-found' };
    }
    if (!('keepAlive' in write)) return replica.apply(write);
    try {
      const now = this.#ctx.clock.now();
      return { ok: replica.leases.keepAlive(write.keepAlive, now) };
    } catch (error) {
      return refusal(error);
    }
  }

  /** Proposes revoking the expired leases. Only the leader's clock decides
   *  expiry. */
  #expireLease(now: Millis): void {
    if (now < this.#revokesAt) return;
    this.#revokesAt = now + READ_AGAIN_MS;
    for (const revoke of this.replica.leases.endedBy(now)) {
      const proposed: Proposed = { id: '', write: { revoke } };
      this.node.act((raft) => raft.propose(proposed));
    }
  }

  #snapshot(): void {
    const index = this.#snapshotAt = this.#applied;
    const data = this.replica.snapshot();
    const kept = Math.floor(this.#snapshotCount / 2);
    this.node.act((raft) => raft.compact(index, data, kept));
  }

  #replicaOf({ data }: Snapshot): Replica {
    const snapshot = data as ReplicaSnapshot | undefined;
    return new Replica(this.#ctx, createStore, snapshot);
  }

  #endWatches(why: string): void {
    for (const stream of this.#watches) stream.end(declined(why));
    this.#watches.clear();
    this.replica.forgetWatchers();
  }
}
