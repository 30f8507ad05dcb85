// The follower side of Raft log replication.
// Upstream: etcd-io/raft raft.go (handleAppendEntries, handleHeartbeat,
// handleSnapshot).

import { Log } from './log.ts';
import type {
  Append, Heartbeat, MemberId, Message, Snapshot,
} from './messages.ts';
import type { State } from './state.ts';

export function takeAppend(state: State, message: Message<Append>): void {
  const { from, previous, entries, commit } = message;
  const { log } = state;
  if (previous.index < log.commit) {
    state.send(from, { type: 'appendReply', index: log.commit });
    return;
  }
  if (!log.has(previous)) {
    const hint = log.mayAgreeAt(previous);
    state.send(from, { type: 'appendReply', index: previous.index, hint });
    return;
  }
  // Skip the entries that the log already has, and do not truncate after them.
  // A later message with more entries may have arrived before this one.
  const fresh = entries.findIndex((entry) => !log.has(entry));
  if (fresh !== -1) log.append(entries.slice(fresh));
  const index = previous.index + entries.length;
  // Commit no further than this message's last entry. Later entries in the
  // local log may come from a deposed leader.
  log.commitTo(Math.min(commit, index));
  state.send(from, { type: 'appendReply', index });
}

export function takeHeartbeat(
  state: State, { from, commit, round }: Message<Heartbeat>,
): void {
  state.log.commitTo(commit);
  state.send(from, { type: 'heartbeatReply', round });
}

export function takeSnapshot(
  state: State, from: MemberId, snapshot: Snapshot,
): void {
  if (state.log.has(snapshot)) state.log.commitTo(snapshot.index);
  else if (snapshot.index > state.log.commit) state.log = new Log(snapshot, []);
  state.send(from, { type: 'appendReply', index: state.log.commit });
}
