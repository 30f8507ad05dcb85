// Raft elections: campaigning, granting votes and counting them.
// Upstream: etcd-io/raft raft.go (hup, campaign, Step, stepCandidate), with
// PreVote and CheckQuorum enabled, as in etcd.

import { assert } from '../../../kernel/assert.ts';
import { Leader } from './leader.ts';
import type { Message, Position, VoteReply, VoteRequest } from './messages.ts';
import { isMajority } from './quorum.ts';
import type { State } from './state.ts';

/** Starts a pre-vote after an election timeout. Unlike a real election, a
 *  pre-vote does not increment the term, so a partitioned member cannot drive
 *  the term up. */
export function timeOut(state: State): void {
  const { id, log } = state;
  // A member may still campaign while its own removal is uncommitted, because
  // it may have the only complete log.
  const mayStand = log.membership.voters.includes(id)
    || log.membershipAt(log.commit).voters.includes(id);
  if (!mayStand) return;
  state.become('pre-candidate', state.term);
  canvass(state, { type: 'preVote', last: log.last }, state.term + 1);
}

export function stand(state: State, isTransfer = false): void {
  state.become('candidate', state.term + 1);
  assert(state.vote === undefined, 'a candidate starts a term with no vote');
  state.vote = state.id;
  const { last } = state.log;
  const request: VoteRequest = isTransfer
    ? { type: 'vote', last, isTransfer } : { type: 'vote', last };
  canvass(state, request, state.term);
}

function canvass(state: State, request: VoteRequest, term: number): void {
  for (const voter of state.log.membership.voters) {
    if (voter !== state.id) state.send(voter, request, term);
  }
  state.votes.set(state.id, true);
  count(state);
}

/** Whether the member has heard from a leader within the election timeout. If
 *  so, it ignores vote requests. */
export function isLoyal({ leader, silence, config }: State): boolean {
  return leader !== undefined && silence < config.electionTicks;
}

// #region vote
/** Whether a log that ends at `theirs` is at least as up to date as ours. Terms
 *  are compared first, then lengths. */
function isUpToDate(theirs: Position, ours: Position): boolean {
  return theirs.term === ours.term
    ? theirs.index >= ours.index : theirs.term > ours.term;
}

/** Grants at most one vote per term, and none to a candidate whose log is
 *  behind. */
export function answerVote(state: State, request: Message<VoteRequest>): void {
  const { from, last } = request;
  const isFree = state.vote === undefined && state.leader === undefined;
  const isGranted = (isFree || state.vote === from)
    && isUpToDate(last, state.log.last);
  if (isGranted) {
    state.vote = from;
    state.silence = 0;
  }
  state.send(from, { type: 'voteReply', isGranted });
}
// #endregion vote

export function answerPreVote(
  state: State, { from, term, last }: Message<VoteRequest>,
): void {
  const isGranted = term > state.term && isUpToDate(last, state.log.last);
  // A rejection carries our own term, which tells a stale candidate that it is
  // behind.
  state.send(from, { type: 'preVoteReply', isGranted },
    isGranted ? term : state.term);
}

export function takeVote(state: State, reply: Message<VoteReply>): void {
  const { type, from, term, isGranted } = reply;
  const isAwaited = type === 'voteReply' ? state.role === 'candidate'
    : state.role === 'pre-candidate' && (!isGranted || term === state.term + 1);
  if (!isAwaited) return;
  state.votes.set(from, isGranted);
  count(state);
}

function count(state: State): void {
  const { votes, log: { membership } } = state;
  if (isMajority(membership, (voter) => votes.get(voter) === true)) {
    if (state.role === 'pre-candidate') stand(state);
    else {
      assert(state.role === 'candidate' && state.vote === state.id,
        'only a candidate that voted for itself becomes the leader');
      state.become('leader', state.term, state.id);
      state.leading = new Leader(state);
    }
  } else if (!isMajority(membership, (voter) => votes.get(voter) !== false)) {
    state.become('follower', state.term);
  }
}
