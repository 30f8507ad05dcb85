// The types of Raft's persistent state and messages.
// Upstream: etcd-io/raft raftpb/raft.proto. In this simulator, each message
// type has its own fields, and members are identified by name.

export type MemberId = string;
/** Raft's election counter. Each term has at most one leader. */
export type Term = number;
/** A log index, starting at 1. Index 0 is the position before the first
 *  entry. */
export type Index = number;

export interface Position {
  readonly index: Index;
  readonly term: Term;
}

export interface Membership {
  readonly voters: readonly MemberId[];
  /** Members that receive the log but do not count toward a majority. */
  readonly learners: readonly MemberId[];
}

/** The payload of a log entry: client data or a membership change. A new
 *  leader's first entry has neither. */
export interface Content {
  readonly data?: unknown;
  /** The new membership. Each member starts using it as soon as this entry is
   *  in that member's log. */
  readonly membership?: Membership;
}
export type Entry = Position & Content;

/** The state that replaces all log entries up to and including its index. */
export interface Snapshot extends Position {
  readonly membership: Membership;
  readonly data?: unknown;
}

/** A member's current term and vote, which must survive a restart. */
export interface HardState {
  readonly term: Term;
  /** The candidate that this member voted for in this term, if any. */
  readonly vote?: MemberId;
}

export interface VoteRequest {
  /** A `preVote` asks whether the member would vote in the next term, and
   *  changes no state. */
  readonly type: 'preVote' | 'vote';
  /** The index and term of the candidate's last log entry. */
  readonly last: Position;
  /** True if the leader requested this election to transfer leadership. */
  readonly isTransfer?: true;
}
export interface VoteReply {
  readonly type: 'preVoteReply' | 'voteReply';
  readonly isGranted: boolean;
}
export interface Append {
  readonly type: 'append';
  /** The entry just before `entries`, which the follower's log must contain. */
  readonly previous: Position;
  readonly entries: readonly Entry[];
  readonly commit: Index;
}
export interface AppendReply {
  readonly type: 'appendReply';
  /** On success, the index up to which the follower's log matches the leader's.
   *  In a rejection, the index of the append's `previous` entry, which the
   *  follower lacks. */
  readonly index: Index;
  /** Set only in a rejection: the highest index at which the logs may match. */
  readonly hint?: Index;
}
export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly commit: Index;
  /** The heartbeat's sequence number, which the reply echoes. */
  readonly round: number;
}

export type Body =
  | VoteRequest | VoteReply | Append | AppendReply | Heartbeat
  | { readonly type: 'heartbeatReply'; readonly round: number }
  | { readonly type: 'snapshot'; readonly snapshot: Snapshot }
  /** Tells a follower to start an election immediately, for a leadership
   *  transfer. */
  | { readonly type: 'timeoutNow' }
  /** These forward a client's write or read from a follower to the leader. */
  | { readonly type: 'propose'; readonly data: unknown }
  | { readonly type: 'readIndex'; readonly id: string }
  | { readonly type: 'readIndexReply'; readonly read: Read };

export interface Envelope {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly term: Term;
}
export type Message<B extends Body = Body> = B & Envelope;

/** A read that is linearizable once the log has been applied up to `index`. */
export interface Read {
  readonly id: string;
  readonly index: Index;
}
