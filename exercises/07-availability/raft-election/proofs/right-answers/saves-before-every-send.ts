// Mutates a copy of the state, and saves after each change and before each
// message, following Figure 2 of the Raft paper.

import type {
  Action, Input, Message, Role, Saved, Seat, Step,
} from '../../contract.ts';

interface Node {
  role: Role;
  term: number;
  votedFor: string | null;
  granted: string[];
}

export function start(saved: Saved): Node {
  return {
    role: 'follower', term: saved.term, votedFor: saved.vote, granted: [],
  };
}

export function step(old: Node, input: Input, seat: Seat): Step<Node> {
  const state = { ...old };
  const actions: Action[] = [];
  const save = () =>
    actions.push({ save: { term: state.term, vote: state.votedFor } });
  const tell = (send: Message, all = seat.members): void => {
    for (const to of all.filter((each) => each !== seat.id)) {
      save();
      actions.push({ to, send });
    }
  };
  if (input.type === 'timeout') {
    if (state.role !== 'leader') {
      state.term += 1;
      Object.assign(state, { role: 'candidate', votedFor: seat.id });
      state.granted = [];
      tell({ type: 'vote', term: state.term, last: seat.last });
    } else tell({ type: 'heartbeat', term: state.term });
    return { state, actions };
  }
  if (input.term > state.term) {
    Object.assign(state, start({ term: input.term, vote: null }));
    save();
  }
  const { term } = state;
  const { from } = input;
  if (input.type === 'vote') {
    const lead = input.last.term - seat.last.term
      || input.last.index - seat.last.index;
    if (input.term === term && lead >= 0) state.votedFor ??= from;
    const isGranted = input.term === term && lead >= 0
      && state.votedFor === from;
    tell({ isGranted, term, type: 'voteReply' }, [from]);
  } else if (input.type === 'heartbeat') {
    if (input.term < term) tell({ type: 'outdated', term }, [from]);
    else state.role = 'follower';
  } else if (input.type === 'voteReply' && input.isGranted
    && input.term === term && state.role === 'candidate') {
    state.granted = [...new Set([...state.granted, from])];
    if (state.granted.length >= Math.floor(seat.members.length / 2)) {
      state.role = 'leader';
      tell({ type: 'heartbeat', term });
    }
  }
  return { state, actions };
}
