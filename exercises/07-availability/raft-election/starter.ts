// One member's part in a Raft election. So far, it never becomes a candidate
// and never replies, so no leader is ever elected.
// Real thing: etcd-io/raft, raft.go.

import type {
  Action, Input, MemberId, Message, Position, Saved, Seat, State, Step,
} from './contract.ts';

interface Member extends State {
  /** The member that this one voted for in this term, or null. */
  readonly vote: MemberId | null;
  /** The members that voted for this one in this term. */
  readonly voters: readonly MemberId[];
}

export function start(saved: Saved, seat: Seat): Member {
  // TODO 1: what does a member know after a crash?
  void [saved, seat];
  return { role: 'follower', term: 0, vote: null, voters: [] };
}

export function step(member: Member, input: Input, seat: Seat): Step<Member> {
  // TODO 2: before anything else, what does a message's term change?
  const { state, actions } = react(member, input, seat);
  // TODO 3: what has to be saved, and where among the actions?
  return { state, actions };
}

function react(state: Member, input: Input, seat: Seat): Step<Member> {
  switch (input.type) {
    case 'timeout':
      // TODO 4: become a candidate. What if this member is the leader?
      void [seat, toOthers];
      return { state, actions: [] };
    case 'vote':
      // TODO 5: grant or deny the vote.
      void isUpToDate;
      return { state, actions: [] };
    case 'voteReply':
      // TODO 6: does this vote count, and does it make a majority?
      return { state, actions: [] };
    case 'heartbeat':
      // TODO 7: follow this leader, or tell it that its term is outdated.
      return { state, actions: [] };
    case 'outdated':
      return { state, actions: [] };
  }
}

function isUpToDate(theirs: Position, ours: Position): boolean {
  void [theirs, ours];
  return false;
}

function toOthers({ id, members }: Seat, send: Message): Action[] {
  return members.filter((to) => to !== id).map((to) => ({ send, to }));
}
