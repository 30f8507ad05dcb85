// The entry point of the Raft implementation: the state machine and its input
// and output types.
// Upstream: no equivalent. This file only re-exports.

export type {
  HardState, Entry, Index, MemberId, Membership, Message, Read, Snapshot, Term,
} from './messages.ts';
export { Raft } from './raft.ts';
export type { Ready, Status } from './raft.ts';
export type { Config, Role, Stored } from './state.ts';
