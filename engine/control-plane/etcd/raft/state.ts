// The state that a Raft member has in every role, including its outgoing
// messages.
// Upstream: the struct raft of etcd-io/raft raft.go. Unlike upstream, the
// leader's own state lives in leader.ts and is discarded when its term ends.

import { assert } from '../../../kernel/assert.ts';
import type { Leader } from './leader.ts';
import { Log } from './log.ts';
import type {
  HardState, Body, Entry, Index, MemberId, Message, Read, Snapshot, Term,
} from './messages.ts';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

export interface Config {
  readonly id: MemberId;
  /** The minimum election timeout, in ticks. A leader sends a heartbeat on
   *  every tick. */
  readonly electionTicks: number;
  /** The maximum number of entries in one message. */
  readonly entriesMax: number;
  /** Returns a random integer between `from` and `to`, inclusive. */
  readonly draw: (from: number, to: number) => number;
}

/** A member's persistent state. The members of a new cluster start with a
 *  snapshot at index 0 that lists them all. A member that joins later starts
 *  with an empty membership. */
export interface Stored {
  readonly ballot: HardState;
  readonly snapshot: Snapshot;
  readonly entries: readonly Entry[];
  readonly commit: Index;
}

export class State {
  readonly config: Config;
  readonly id: MemberId;
  log: Log;
  term: Term;
  vote: MemberId | undefined;
  role: Role = 'follower';
  leader: MemberId | undefined;
  /** The leader state. Set only while this member is the leader. */
  leading: Leader | undefined;
  /** The votes received in this member's current campaign. */
  readonly votes = new Map<MemberId, boolean>();
  /** Ticks since this member last heard from a leader, granted a vote or
   *  started a campaign. */
  silence = 0;
  /** The election timeout in ticks. It is randomized so that two members rarely
   *  campaign at once. */
  patience = 0;
  outbox: Message[] = [];
  reads: Read[] = [];

  constructor(config: Config, { ballot, snapshot, entries, commit }: Stored) {
    this.config = config;
    this.id = config.id;
    this.log = new Log(snapshot, entries);
    this.log.commitTo(commit);
    this.term = ballot.term;
    this.vote = ballot.vote;
    this.become('follower', ballot.term);
  }

  become(role: Role, term: Term, leader?: MemberId): void {
    assert(term >= this.term, 'a term never goes back');
    if (term > this.term) this.vote = undefined;
    this.term = term;
    this.role = role;
    this.leader = leader;
    this.leading = undefined;
    this.votes.clear();
    const { electionTicks, draw } = this.config;
    this.silence = 0;
    this.patience = draw(electionTicks, 2 * electionTicks - 1);
  }

  send(to: MemberId, body: Body, term: Term = this.term): void {
    this.outbox.push({ ...body, from: this.id, to, term });
  }
}
