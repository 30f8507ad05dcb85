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
  /** Number of records that are durable. */
  synced: number;
  /** The Ready batch that is waiting for its disk sync. */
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

  /** Takes a member's next Ready batch and processes it up to the disk sync.
   *  Returns false if there is none. */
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

  /** Finishes all of a member's work. */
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
