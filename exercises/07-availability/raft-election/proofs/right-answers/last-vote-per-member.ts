// Remembers the last term in which each member granted its vote, and never
// clears those entries. This solution also counts its campaigns, although no
// rule requires that.

import type {
  Action, Input, Message, Saved, Seat, State, Step,
} from '../../contract.ts';

interface Own extends State, Saved {
  readonly yes: Readonly<Record<string, number>>;
  readonly campaigns: number;
}

export function start(saved: Saved): Own {
  return { ...saved, role: 'follower', yes: {}, campaigns: 0 };
}

export function step(own: Own, input: Input, seat: Seat): Step<Own> {
  const { id, members, last } = seat;
  const end = (state: Own, send?: Message, only?: string): Step<Own> => {
    const sends = members.flatMap((to): Action[] => (
      send && to !== id && to === (only ?? to) ? [{ to, send }] : []));
    const save = { term: state.term, vote: state.vote };
    return { state, actions: [{ save }, ...sends.reverse()] };
  };
  if (input.type === 'timeout') {
    const term = own.term + 1;
    return own.role === 'leader'
      ? end(own, { type: 'heartbeat', term: own.term })
      : end({
        role: 'candidate', term, vote: id, yes: { ...own.yes, [id]: term },
        campaigns: own.campaigns + 1,
      }, { type: 'vote', term, last });
  }
  if (input.term > own.term) {
    return step({ ...own, role: 'follower', term: input.term, vote: null },
      input, seat);
  }
  const { term } = own;
  const { from } = input;
  const isOld = input.term < term;
  if (input.type === 'heartbeat') {
    return isOld ? end(own, { type: 'outdated', term }, from)
      : end({ ...own, role: 'follower' });
  }
  if (input.type === 'vote') {
    const isBehind = input.last.term < last.term
      || (input.last.term === last.term && input.last.index < last.index);
    const isGranted = !isOld && !isBehind && [null, from].includes(own.vote);
    return end({ ...own, vote: isGranted ? from : own.vote },
      { type: 'voteReply', term, isGranted }, from);
  }
  if (input.type === 'outdated' || isOld || !input.isGranted
    || own.role !== 'candidate') return end(own);
  const yes = { ...own.yes, [from]: term };
  return members.filter((each) => yes[each] === term).length * 2
    > members.length
    ? end({ ...own, yes, role: 'leader' }, { type: 'heartbeat', term })
    : end({ ...own, yes });
}
