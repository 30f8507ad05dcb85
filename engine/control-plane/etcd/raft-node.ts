// Drives the Raft state machine. It passes in clock ticks and messages, and
// performs the disk writes and network sends that Raft requests in each Ready
// (a batch of work).
// Upstream: etcd server/etcdserver/raft.go and api/rafthttp.

import { assert } from '../../kernel/assert.ts';
import type { Process } from '../../kernel/process.ts';
import type { Millis } from '../../kernel/time.ts';
import type { ComponentContext, Recording }
  from '../../machinery/contract/component.ts';
import type { Disk } from '../../machinery/contract/disk.ts';
import type { SendingNetwork } from '../../machinery/client/network.ts';
import { Signal } from '../../machinery/base/signal.ts';
import { Raft } from './raft/index.ts';
import type { Entry, Read, Snapshot, Status, Stored } from './raft/index.ts';
import { save } from './raft-storage.ts';

export type MemberContext = ComponentContext & Recording & {
  readonly network: SendingNetwork;
  readonly disk: Disk;
};

/** The values of etcd's --heartbeat-interval and --election-timeout flags. */
export const TICK_MS: Millis = 100;
export const ELECTION_MS: Millis = 1_000;
assert(ELECTION_MS >= 5 * TICK_MS, 'one late heartbeat starts no election');
const ENTRIES_MAX = 512;

/** The state machine that consumes what Raft has committed. */
export interface Applier {
  restore(snapshot: Snapshot): void;
  apply(entry: Entry): void;
  mayRead(read: Read): void;
  /** Called after each batch of Raft work and after each tick. */
  look(status: Status): void;
}

export class RaftNode {
  readonly #ctx: MemberContext;
  readonly #raft: Raft;
  readonly #applier: Applier;
  readonly #work = new Signal();
  #hasWork = false;
  #told: Status | undefined;

  constructor(ctx: MemberContext, stored: Stored, applier: Applier) {
    this.#ctx = ctx;
    this.#applier = applier;
    const random = ctx.random.fork('patience');
    this.#raft = new Raft({
      id: ctx.name, electionTicks: ELECTION_MS / TICK_MS,
      entriesMax: ENTRIES_MAX, draw: (from, to) => random.integer(from, to),
    }, stored);
  }

  get status(): Status {
    return this.#raft.status;
  }

  start(): void {
    const { clock, random } = this.#ctx;
    this.#ctx.spawn('raft', () => this.#doReadies());
    const tick = (): void => {
      clock.after(TICK_MS, tick, { idle: true });
      this.act((raft) => raft.tick());
    };
    // Delay the first tick by a random amount, so that members that start
    // together do not tick in lockstep. Real members do not either.
    clock.after(TICK_MS * random.fork('phase').next(), tick, { idle: true });
  }

  /** Runs `deed` on the Raft state machine, then schedules the work that
   *  results. */
  act<T>(deed: (raft: Raft) => T): T {
    const result = deed(this.#raft);
    this.#hasWork = true;
    this.#work.fire();
    return result;
  }

  *#doReadies(): Process {
    const { network, disk } = this.#ctx;
    const applier = this.#applier;
    for (;;) {
      const ready = this.#raft.ready();
      if (ready === undefined) {
        this.#hasWork = false;
        this.#look();
        // The call to #look() above may have made a new proposal, so wait only
        // if there is still no work.
        if (!this.#hasWork) yield* this.#work.wait();
        continue;
      }
      for (const raft of ready.sendNow) network.send(raft.to, { raft });
      const saving = save(disk, ready);
      if (saving !== undefined) yield* saving;
      for (const raft of ready.sendThen) network.send(raft.to, { raft });
      if (ready.restore !== undefined) applier.restore(ready.restore);
      for (const entry of ready.apply) applier.apply(entry);
      for (const read of ready.reads) applier.mayRead(read);
      this.#raft.advance(ready);
      if (saving !== undefined) this.#look();
    }
  }

  #look(): void {
    this.#tell();
    this.#applier.look(this.status);
  }

  #tell(): void {
    const [before, now] = [this.#told, this.status];
    const { role, term, leader, lastIndex, commit } = now;
    const isSameOffice = role === before?.role && term === before.term
      && leader === before.leader;
    if (isSameOffice && lastIndex === before.lastIndex
      && commit === before.commit) return;
    this.#told = now;
    this.#ctx.record({
      kind: 'raft', change: isSameOffice ? 'log' : 'role', role, term,
      ...(leader !== undefined && { leader }), lastIndex, commit,
    });
  }
}
