// A group of Raft state machines that a test steps manually: it decides which
// message is delivered, which disk write completes and which member crashes.

import type {
  Entry, MemberId, Membership, Message, Raft, Read, Ready,
} from '../../../engine/control-plane/etcd/raft/index.ts';
import { recordsOf, storedIn } from
  '../../../engine/control-plane/etcd/raft-storage.ts';
import type { RaftRecord } from
  '../../../engine/control-plane/etcd/raft-storage.ts';

export interface Member {
  readonly id: MemberId;
  readonly first: Membership;
  raft: Raft;
  records: RaftRecord[];
  /** How many of `records` have been synced to disk, and so survive a crash. */
  synced: number;
  /** The batch of Raft output (messages, entries to store and apply) that is
   *  waiting for its disk sync. */
  ready: Ready | undefined;
  /** All entries applied so far. The member's snapshots are copies of this
   *  list. */
  applied: Entry[];
}

export interface Witness {
  sent?(message: Message): void;
  applied?(member: Member, entry: Entry): void;
  read?(member: Member, read: Read): void;
}

export interface WorldOptions {
  readonly Raft: typeof Raft;
  readonly entriesMax: number;
  readonly electionTicks: number;
  readonly draw: (from: number, to: number) => number;
  readonly witness: Witness;
}

export class World {
  readonly members = new Map<MemberId, Member>();
  /** Messages in flight, oldest first. */
  messages: Message[] = [];
  readonly #options: WorldOptions;

  constructor(options: WorldOptions) {
    this.#options = options;
  }

  add(id: MemberId, voters: readonly MemberId[]): void {
    const first = { voters, learners: [] };
    this.members.set(id, {
      id, first, ...this.#begun(id, [], first), records: [], synced: 0,
    });
  }

  /** Crashes and restarts a member. `kept` is the number of unsynced records
   *  that survive on its disk. */
  crash(member: Member, kept: number): void {
    member.records = member.records.slice(0, member.synced + kept);
    member.synced = member.records.length;
    Object.assign(member, this.#begun(member.id, member.records, member.first));
  }

  deliver(message: Message): void {
    this.members.get(message.to)?.raft.step(message);
  }

  /** Starts on a member's next batch of Raft output: sends the messages that
   *  need no disk sync, and writes its records unsynced. Returns false if there
   *  is no batch. */
  begin(member: Member): boolean {
    const ready = member.raft.ready();
    if (ready === undefined) return false;
    member.ready = ready;
    this.#send(ready.sendNow);
    if (ready.snapshot === undefined) member.records.push(...recordsOf(ready));
    return true;
  }

  finish(member: Member): void {
    const { ready } = member;
    if (ready === undefined) return;
    const { witness } = this.#options;
    if (ready.snapshot !== undefined) member.records = recordsOf(ready);
    if (ready.ballot !== undefined || ready.entries.length > 0) {
      member.synced = member.records.length;
    }
    this.#send(ready.sendThen);
    if (ready.restore !== undefined) {
      member.applied = [...ready.restore.data as Entry[]];
    }
    for (const entry of ready.apply) {
      member.applied.push(entry);
      witness.applied?.(member, entry);
    }
    for (const read of ready.reads) witness.read?.(member, read);
    member.ready = undefined;
    member.raft.advance(ready);
  }

  /** Processes a member's Raft output (disk writes, messages, entries to apply)
   *  until none is left. */
  work(member: Member): void {
    do this.finish(member); while (this.begin(member));
  }

  compact({ raft, applied }: Member, kept: number): void {
    raft.compact(applied.length, [...applied], kept);
  }

  #send(messages: readonly Message[]): void {
    for (const message of messages) {
      this.#options.witness.sent?.(message);
      this.messages.push(message);
    }
  }

  #begun(
    id: MemberId, records: readonly RaftRecord[], first: Membership,
  ): Pick<Member, 'raft' | 'ready' | 'applied'> {
    const { Raft, entriesMax, electionTicks, draw } = this.#options;
    const stored = storedIn(records, first);
    return {
      raft: new Raft({ id, entriesMax, electionTicks, draw }, stored),
      ready: undefined,
      applied: [...stored.snapshot.data as Entry[] | undefined ?? []],
    };
  }
}
