// Uses a different state shape for each role. Its leader sends heartbeats on
// every step.

import type { Action, Input, Message, Saved, Seat, Step }
  from '../../contract.ts';

type Own =
  | { role: 'follower'; term: number; vote: string | null; leader?: string }
  | { role: 'candidate'; term: number; missing: readonly string[] }
  | { role: 'leader'; term: number };

export function start(saved: Saved): Own {
  return { role: 'follower', ...saved };
}

export function step(before: Own, input: Input, seat: Seat): Step<Own> {
  const others = seat.members.filter((id) => id !== seat.id);
  const voteOf = (own: Own) => (own.role === 'follower' ? own.vote : seat.id);
  const isLater = input.type !== 'timeout' && input.term > before.term;
  const now = isLater ? start({ term: input.term, vote: null }) : before;
  const state = next(now, input, seat);
  const { term } = state;
  const vote = voteOf(state);
  const actions: Action[] = term !== before.term || vote !== voteOf(before)
    ? [{ save: { term, vote } }] : [];
  const tell = (send: Message, all: readonly string[]) =>
    actions.push(...all.map((to) => ({ send, to })));
  if (state.role === 'leader') tell({ type: 'heartbeat', term }, others);
  if (input.type === 'timeout' && state.role === 'candidate') {
    tell({ type: 'vote', term, last: seat.last }, others);
  } else if (input.type === 'vote') {
    const isGranted = input.term === term && vote === input.from
      && isFit(input, seat);
    tell({ type: 'voteReply', term, isGranted }, [input.from]);
  } else if (input.type === 'heartbeat' && input.term < term) {
    tell({ type: 'outdated', term }, [input.from]);
  }
  return { state, actions };
}

function isFit(input: Input, { last }: Seat): boolean {
  return input.type === 'vote' && (input.last.term > last.term
    || (input.last.term === last.term && input.last.index >= last.index));
}

function next(own: Own, input: Input, seat: Seat): Own {
  const { id, members } = seat;
  if (own.role === 'leader') return own;
  if (input.type === 'timeout') {
    const missing = members.filter((each) => each !== id);
    return { role: 'candidate', term: own.term + 1, missing };
  }
  if (input.term < own.term) return own;
  const { term, from } = input;
  if (own.role === 'follower') {
    if (input.type === 'heartbeat') return { ...own, leader: from };
    return isFit(input, seat) ? { ...own, vote: own.vote ?? from } : own;
  }
  if (input.type === 'heartbeat') {
    return { role: 'follower', term, vote: id, leader: from };
  }
  if (input.type !== 'voteReply' || !input.isGranted) return own;
  const missing = own.missing.filter((each) => each !== from);
  return missing.length < members.length / 2
    ? { role: 'leader', term } : { ...own, missing };
}
