// Interprets Raft test scripts: text files of commands, each followed by its
// expected output.

import { Raft } from '../../../engine/control-plane/etcd/raft/index.ts';
import type { Entry, Message } from
  '../../../engine/control-plane/etcd/raft/index.ts';
import { storedIn } from '../../../engine/control-plane/etcd/raft-storage.ts';
import { World } from './stepped-group.ts';
import type { Member } from './stepped-group.ts';

const ELECTION_TICKS = 10;

export class Story {
  #lines: string[] = [];
  /** The members on one side of the current network partition. */
  #apart: readonly string[] = [];
  readonly #world = new World({
    Raft, entriesMax: 8, electionTicks: ELECTION_TICKS, draw: (_, to) => to,
    witness: {
      read: ({ id }, { index }) => {
        this.#lines.push(`${id} may read once it has applied ${index}`);
      },
    },
  });

  /** Runs a command and returns its output. */
  execute(command: string, words: readonly string[]): string {
    this.#lines = [];
    const world = this.#world;
    const [name = '', ...rest] = words;
    const member = world.members.get(name)!;
    const ticks = (count: number): void => {
      for (let n = 0; n < count; n += 1) member.raft.tick();
    };
    const deeds: Record<string, () => unknown> = {
      'members': () => words.forEach((id) => world.add(id, words)),
      'join': () => world.add(name, []),
      'tick': () => ticks(Number(rest[0] ?? 1)),
      'time-out': () => ticks(2 * ELECTION_TICKS - 1),
      'propose': () => rest.every((data) => member.raft.propose(data)),
      'read': () => member.raft.readIndex(name),
      'apart': () => void (this.#apart = words),
      'heal': () => void (this.#apart = []),
      'restart': () => world.crash(member, 0),
      'compact': () => world.compact(member, 0),
      'transfer': () => member.raft.transferTo(rest[0]!),
      'change': () => member.raft.changeMembers({
        voters: rest.filter((id) => !id.startsWith('(')),
        learners: rest.flatMap((id) => /^\((.*)\)$/.exec(id)?.[1] ?? []),
      }),
      'messages': () => this.#deliverAll(),
      'logs': () => {
        this.#deliverAll();
        this.#lines = [...world.members.values()].map(describeMember);
      },
    };
    if (deeds[command]!() === false) return 'refused';
    return this.#lines.join('\n') || 'ok';
  }

  #deliverAll(): void {
    const world = this.#world;
    for (;;) {
      for (const member of world.members.values()) world.work(member);
      const message = world.messages.shift();
      if (message === undefined) return;
      const { from, to, term } = message;
      const isLost = this.#apart.includes(from) !== this.#apart.includes(to);
      this.#lines.push(`${from} > ${to}  term ${term}  ${
        describeMessage(message)}${isLost ? '  (lost)' : ''}`);
      if (!isLost) world.deliver(message);
    }
  }
}

/** Formats an entry as index/term, followed by its content. */
function describeEntry({ index, term, data, membership }: Entry): string {
  const content = membership === undefined ? data as string | undefined
    : [...membership.voters, ...membership.learners.map((id) => `(${id})`)]
      .join('+');
  return `${index}/${term}${content === undefined ? '' : `:${content}`}`;
}

function describeMessage(message: Message): string {
  switch (message.type) {
    case 'preVote': case 'vote':
      return `${message.type}, my log ends at ${describeEntry(message.last)}`;
    case 'preVoteReply': case 'voteReply':
      return `${message.type} ${message.isGranted ? 'yes' : 'no'}`;
    case 'append':
      return `append [${message.entries.map(describeEntry).join(' ')}] after ${
        describeEntry(message.previous)}, commit ${message.commit}`;
    case 'appendReply':
      return message.hint === undefined ? `have ${message.index}`
        : `lack ${message.index}, try ${message.hint}`;
    case 'snapshot': return `snapshot up to ${message.snapshot.index}`;
    default: return message.type;
  }
}

function describeMember({ id, raft, records, first }: Member): string {
  const { role, term, commit } = raft.status;
  const { snapshot, entries } = storedIn(records, first);
  const log = [
    ...snapshot.index === 0 ? [] : [`snapshot(${snapshot.index})`],
    ...entries.map(describeEntry),
  ];
  return `${id}  ${role.padEnd(13)}  term ${term}  commit ${commit}  ${
    log.join(' ')}`.trimEnd();
}
