// Creates a new object for each step and tallies all replies, as etcd-io/raft
// does.

import type {
  Action, Input, Message, Role, Saved, Seat, Step,
} from '../../contract.ts';

interface Own {
  role: Role;
  term: number;
  vote: string | null;
  tally: Record<string, boolean>;
}

class Raft {
  readonly own: Own;
  readonly outbox: Action[] = [];
  readonly #seat: Seat;

  constructor(own: Own, seat: Seat) {
    this.own = { ...own, tally: { ...own.tally } };
    this.#seat = seat;
  }

  tick(): void {
    const { own } = this;
    if (own.role === 'leader') return this.#beat();
    const { id, last } = this.#seat;
    this.#reset('candidate', own.term + 1);
    own.vote = id;
    own.tally[id] = true;
    this.#broadcast({ type: 'vote', term: own.term, last });
  }

  receive(message: Message, from: string): void {
    const { own } = this;
    if (message.term > own.term) this.#reset('follower', message.term);
    const { term } = own;
    const reply = (send: Message) => this.outbox.push({ send, to: from });
    if (message.type === 'vote') {
      const { last } = this.#seat;
      const isGranted = message.term === term && (own.vote ?? from) === from
        && (message.last.term === last.term ? message.last.index >= last.index
          : message.last.term > last.term);
      if (isGranted) own.vote = from;
      reply({ type: 'voteReply', term, isGranted });
    } else if (message.term < term) {
      if (message.type === 'heartbeat') reply({ type: 'outdated', term });
    } else if (message.type === 'heartbeat') this.#reset('follower', term);
    else if (message.type === 'voteReply' && own.role === 'candidate') {
      own.tally[from] ||= message.isGranted;
      const count = Object.values(own.tally).filter(Boolean).length;
      if (count < Math.floor(this.#seat.members.length / 2) + 1) return;
      this.#reset('leader', term);
      this.#beat();
    }
  }

  #reset(role: Role, term: number): void {
    if (term !== this.own.term) this.own.vote = null;
    Object.assign(this.own, { role, term, tally: {} });
  }

  #beat(): void {
    this.#broadcast({ type: 'heartbeat', term: this.own.term });
  }

  #broadcast(send: Message): void {
    for (const to of this.#seat.members) {
      if (to !== this.#seat.id) this.outbox.push({ send, to });
    }
  }
}

export const start = (saved: Saved): Own =>
  ({ role: 'follower', ...saved, tally: {} });

export function step(own: Own, input: Input, seat: Seat): Step<Own> {
  const raft = new Raft(own, seat);
  if (input.type === 'timeout') raft.tick();
  else raft.receive(input, input.from);
  const { term, vote } = raft.own;
  const mustSync = term !== own.term || vote !== own.vote;
  return {
    state: raft.own,
    actions: [...mustSync ? [{ save: { term, vote } }] : [], ...raft.outbox],
  };
}
