// One member's part in a Raft election.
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

export function start({ term, vote }: Saved): Member {
  return { role: 'follower', term, vote, voters: [] };
}

export function step(member: Member, input: Input, seat: Seat): Step<Member> {
  const isLater = input.type !== 'timeout' && input.term > member.term;
  const current = isLater ? start({ term: input.term, vote: null }) : member;
  const { state, actions } = react(current, input, seat);
  const { term, vote } = state;
  if (term === member.term && vote === member.vote) return { state, actions };
  // Other members rely on these messages, so save before sending them.
  return { state, actions: [{ save: { term, vote } }, ...actions] };
}

function react(state: Member, input: Input, seat: Seat): Step<Member> {
  const { role, term } = state;
  switch (input.type) {
    case 'timeout':
      return role === 'leader' ? lead(state, seat) : stand(state, seat);
    case 'vote': {
      const isFree = state.vote === null || state.vote === input.from;
      const isGranted = input.term === term && isFree
        && isUpToDate(input.last, seat.last);
      const send: Message = { type: 'voteReply', term, isGranted };
      return {
        state: isGranted ? { ...state, vote: input.from } : state,
        actions: [{ send, to: input.from }],
      };
    }
    case 'voteReply':
      if (role !== 'candidate' || input.term < term) break;
      if (!input.isGranted) break;
      return count(state, input.from, seat);
    case 'heartbeat':
      if (input.term < term) {
        const send: Message = { type: 'outdated', term };
        return { state, actions: [{ send, to: input.from }] };
      }
      // Keep the vote when following a leader, because the term has not
      // changed.
      return { state: { ...state, role: 'follower' }, actions: [] };
  }
  return { state, actions: [] };
}

function stand(state: Member, seat: Seat): Step<Member> {
  const { id, last } = seat;
  const term = state.term + 1;
  return {
    state: { role: 'candidate', term, vote: id, voters: [id] },
    actions: toOthers(seat, { type: 'vote', term, last }),
  };
}

function count(state: Member, voter: MemberId, seat: Seat): Step<Member> {
  if (state.voters.includes(voter)) return { state, actions: [] };
  const voters = [...state.voters, voter];
  if (2 * voters.length > seat.members.length) return lead(state, seat);
  return { state: { ...state, voters }, actions: [] };
}

function lead(state: Member, seat: Seat): Step<Member> {
  return {
    state: { ...state, role: 'leader' },
    actions: toOthers(seat, { type: 'heartbeat', term: state.term }),
  };
}

function isUpToDate(theirs: Position, ours: Position): boolean {
  if (theirs.term !== ours.term) return theirs.term > ours.term;
  return theirs.index >= ours.index;
}

function toOthers({ id, members }: Seat, send: Message): Action[] {
  return members.filter((to) => to !== id).map((to) => ({ send, to }));
}
