// The Raft leader for one term. It appends entries, advances the commit index
// and confirms linearizable reads.
// Upstream: etcd-io/raft raft.go (stepLeader, maybeCommit, tickHeartbeat) and
// read_only.go. In etcd, a membership change takes effect when it is applied.
// In this version, as in Ongaro's Raft thesis, it takes effect as soon as it is
// appended to the log.

import { assert } from '../../../kernel/assert.ts';
import type {
  AppendReply, Content, Index, MemberId, Membership, Message,
} from './messages.ts';
import { Progress } from './progress.ts';
import { isMajority, isOneStep, reachedByMajority } from './quorum.ts';
import type { State } from './state.ts';

/** A ReadIndex request that is waiting for a majority to acknowledge a
 *  heartbeat round. */
interface Asked {
  readonly by: MemberId;
  readonly id: string;
  readonly round: number;
}

export class Leader {
  readonly #state: State;
  readonly #followers = new Map<MemberId, Progress>();
  /** The index of the last entry persisted on the leader's own disk. */
  #saved: Index = 0;
  #round = 0;
  #asked: Asked[] = [];
  #ticks = 0;
  /** The target of a leadership transfer. Proposals are dropped while this is
   *  set. */
  #successor: MemberId | undefined;

  /** Starts the leader's term by appending an empty entry. A leader learns what
   *  earlier leaders committed only after it commits an entry of its own
   *  term. */
  constructor(state: State) {
    this.#state = state;
    this.#append({});
  }

  matchOf(id: MemberId): Index {
    return id === this.#state.id
      ? this.#saved : this.#followers.get(id)?.match ?? 0;
  }

  tick(): void {
    const state = this.#state;
    this.#ticks += 1;
    if (this.#ticks >= state.config.electionTicks) {
      this.#ticks = 0;
      this.#successor = undefined;
      const isHeard = isMajority(state.log.membership, (id) => (
        id === state.id || this.#followers.get(id)!.isActive));
      // Step down if a majority has not responded, because a partitioned leader
      // cannot commit anything.
      if (!isHeard) return state.become('follower', state.term);
      for (const each of this.#followers.values()) each.isActive = false;
    }
    this.#beat();
  }

  // ---- writes ----

  propose(data: unknown): boolean {
    if (this.#successor !== undefined) return false;
    this.#append({ data });
    return true;
  }

  /** Rejects a membership change until the previous one is committed. Two
   *  concurrent changes could produce two disjoint majorities. */
  changeMembers(membership: Membership): boolean {
    const { log } = this.#state;
    const isSafe = this.#knowsCommit && log.isMembershipCommitted
      && isOneStep(log.membership, membership);
    if (!isSafe || this.#successor !== undefined) return false;
    this.#append({ membership });
    return true;
  }

  #append(content: Content): void {
    const { id, log, role, term } = this.#state;
    assert(role === 'leader', 'only a leader creates entries');
    const index = log.last.index + 1;
    log.append([{ index, term, ...content }]);
    const { voters, learners } = log.membership;
    if (content.data !== undefined) return;
    const members = [...voters, ...learners];
    for (const known of this.#followers.keys()) {
      if (!members.includes(known)) this.#followers.delete(known);
    }
    for (const member of members) {
      if (member === id || this.#followers.has(member)) continue;
      this.#followers.set(member, new Progress(index));
    }
  }

  /** Sends followers the entries and commit index that are new since the last
   *  call, in as few messages as possible. */
  flush(): void {
    for (const [id, progress] of this.#followers) {
      while (progress.isOwedNews(this.#state.log) && this.#replicate(id));
    }
  }

  #replicate(id: MemberId): boolean {
    const { log, config } = this.#state;
    const body = this.#followers.get(id)!.nextMessage(log, config.entriesMax);
    if (body !== undefined) this.#state.send(id, body);
    return body !== undefined;
  }

  saved(index: Index): void {
    this.#saved = Math.max(this.#saved, index);
    this.#commit();
  }

  takeAppendReply(reply: Message<AppendReply>): void {
    const progress = this.#followers.get(reply.from);
    if (progress === undefined) return;
    progress.isActive = true;
    if (!progress.take(reply)) return;
    this.#handOver();
    this.#commit();
  }

  // #region commit
  /** Commits the highest index that a majority has persisted, but only if its
   *  entry is from this term. An entry from an older term could still be
   *  overwritten by a member with a more recent log. */
  #commit(): void {
    const state = this.#state;
    const { log } = state;
    const index = reachedByMajority(log.membership, (id) => this.matchOf(id));
    if (index <= log.commit || log.termAt(index) !== state.term) return;
    log.commitTo(index);
    // #endregion commit
    this.#vouch();
    const isRemoved = log.isMembershipCommitted
      && !log.membership.voters.includes(state.id);
    if (!isRemoved) return;
    this.flush();
    state.become('follower', state.term);
  }

  get #knowsCommit(): boolean {
    const { log, term } = this.#state;
    return log.termAt(log.commit) === term;
  }

  // ---- heartbeats and reads ----

  #beat(): void {
    const state = this.#state;
    this.#round += 1;
    for (const [id, { match }] of this.#followers) {
      // Cap the commit index at `match`, because the follower's later entries
      // may come from a deposed leader.
      const commit = Math.min(match, state.log.commit);
      state.send(id, { type: 'heartbeat', commit, round: this.#round });
    }
  }

  takeHeartbeatReply(from: MemberId, round: number): void {
    const progress = this.#followers.get(from);
    if (progress === undefined) return;
    progress.isActive = true;
    progress.round = Math.max(progress.round, round);
    progress.resume();
    if (progress.match < this.#state.log.last.index) this.#replicate(from);
    this.#vouch();
  }

  /** Starts a linearizable read. A heartbeat round first confirms that this
   *  member is still the leader. */
  readIndex(by: MemberId, id: string): void {
    this.#beat();
    this.#asked.push({ by, id, round: this.#round });
    this.#vouch();
  }

  #vouch(): void {
    if (this.#asked.length === 0 || !this.#knowsCommit) return;
    const state = this.#state;
    const answered = reachedByMajority(state.log.membership, (id) => (
      id === state.id ? this.#round : this.#followers.get(id)!.round));
    const sure = this.#asked.filter(({ round }) => round <= answered);
    this.#asked = this.#asked.slice(sure.length);
    for (const { by, id } of sure) {
      const read = { id, index: state.log.commit };
      if (by === state.id) state.reads.push(read);
      else state.send(by, { type: 'readIndexReply', read });
    }
  }

  // ---- handing over ----

  /** Starts a leadership transfer, which is abandoned after one election
   *  timeout. */
  transferTo(id: MemberId): boolean {
    const { voters } = this.#state.log.membership;
    if (id === this.#state.id || !voters.includes(id)) return false;
    this.#successor = id;
    this.#ticks = 0;
    this.#handOver();
    return true;
  }

  #handOver(): void {
    const id = this.#successor;
    if (id === undefined) return;
    if (this.matchOf(id) < this.#state.log.last.index) return;
    this.#state.send(id, { type: 'timeoutNow' });
  }
}
