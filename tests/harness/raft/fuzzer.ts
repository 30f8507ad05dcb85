// A seeded fuzzer for Raft: messages are lost, duplicated and reordered, and
// members crash mid-work, join and leave. Each seed uses a different mix of
// faults, because no single mix finds all bugs.

import assert from 'node:assert/strict';
import type { Raft } from '../../../engine/control-plane/etcd/raft/index.ts';
import { createRandom } from '../../../engine/kernel/random.ts';
import type { Random } from '../../../engine/kernel/random.ts';
import { Safety } from './safety.ts';
import { World } from './stepped-group.ts';
import type { Member } from './stepped-group.ts';

const STEPS = 2_500;
const CALM_TICKS_MAX = 400;
const ELECTION_TICKS = 3;

type Deed = (member: Member) => void;

/** Fuzzes the Raft implementation `core` with one seed. Throws a Violation if a
 *  safety property breaks, or an AssertionError if the members do not converge
 *  after the faults stop. */
export function storm(seed: number, core: typeof Raft): Safety {
  return new Storm(seed, core).play();
}

class Storm {
  readonly #random: Random;
  readonly #safety = new Safety(() => this.#members);
  readonly #world: World;
  readonly #members: Member[];
  /** The members on one side of the current network partition. */
  #apart: readonly string[] = [];
  #count = 0;

  constructor(seed: number, core: typeof Raft) {
    const random = this.#random = createRandom(`storm/${seed}`);
    this.#world = new World({
      Raft: core, entriesMax: this.#oneOf([1, 1, 2, 8]),
      electionTicks: ELECTION_TICKS, witness: this.#safety,
      draw: (from, to) => random.integer(from, to),
    });
    const all = ['a', 'b', 'c', 'd', 'e'];
    const voters = all.slice(0, this.#oneOf([1, 2, 3, 3, 3, 3, 4, 5]));
    for (const id of all.slice(0, voters.length + random.integer(0, 1))) {
      this.#world.add(id, voters.includes(id) ? voters : []);
    }
    this.#members = [...this.#world.members.values()];
  }

  play(): Safety {
    const deeds = this.#weather().flatMap(([weights, deed]) => (
      Array.from({ length: this.#oneOf(weights) }, () => deed)));
    for (let step = 0; step < STEPS; step += 1) {
      this.#oneOf(deeds)(this.#oneOf(this.#members));
    }
    this.#calm();
    return this.#safety;
  }

  /** Lists the fuzzer's actions. Each has several possible weights, and the
   *  seed picks one of them. */
  #weather(): readonly (readonly [readonly number[], Deed])[] {
    const world = this.#world;
    const random = this.#random;
    return [
      [[60, 120], () => this.#deliver(0)],
      [[0, 10, 60], () => this.#deliver(this.#anyMessage())],
      [[0, 2, 10], () => void world.messages.splice(this.#anyMessage(), 1)],
      [[0, 5], () => this.#deliver(this.#anyMessage(), true)],
      [[15, 30, 60], ({ raft }) => raft.tick()],
      [[60, 120], (member) => this.#rest(member)],
      [[0, 40, 120], (member) => void world.begin(member)],
      [[2, 6, 20], ({ raft }) => void raft.propose(this.#next())],
      [[0, 10], ({ raft }) => {
        const id = this.#next();
        this.#safety.asks(id);
        raft.readIndex(id);
      }],
      [[0, 1, 4, 10], (member) => world.crash(member, random.integer(0, 2))],
      [[0, 1, 3], () => {
        this.#apart = this.#members.map(({ id }) => id)
          .filter(() => random.next() < 0.35);
      }],
      [[0, 0, 2], (member) => world.compact(member, random.integer(0, 2))],
      [[0, 0, 6], ({ raft }) => this.#changeMembers(raft)],
      [[0, 0, 3], ({ raft }) => (
        void raft.transferTo(this.#oneOf(this.#members).id))],
    ];
  }

  #deliver(index: number, isDoubled = false): void {
    const { messages } = this.#world;
    const message = isDoubled ? messages[index] : messages.splice(index, 1)[0];
    if (message === undefined) return;
    const apart = this.#apart;
    if (apart.includes(message.from) !== apart.includes(message.to)) return;
    this.#world.deliver(message);
  }

  #rest(member: Member): void {
    this.#world.work(member);
    this.#safety.atRest(member);
  }

  #changeMembers(raft: Raft): void {
    const { id } = this.#oneOf(this.#members);
    const { membership } = raft.status;
    const voters = membership.voters.filter((each) => each !== id);
    const learners = membership.learners.filter((each) => each !== id);
    this.#oneOf([voters, voters, learners, []]).push(id);
    raft.changeMembers({ voters, learners });
  }

  /** Stops injecting faults, and runs the Raft group until every member has
   *  applied a newly proposed entry. */
  #calm(): void {
    this.#apart = [];
    for (let tick = 0; tick < CALM_TICKS_MAX; tick += 1) {
      for (const { raft } of this.#members) raft.tick();
      const leader = this.#members
        .find(({ raft }) => raft.status.role === 'leader');
      leader?.raft.propose('calm');
      do {
        while (this.#world.messages.length > 0) this.#deliver(0);
        for (const member of this.#members) this.#rest(member);
      } while (this.#world.messages.length > 0);
      if (leader === undefined) continue;
      const { voters, learners } = leader.raft.status.membership;
      const hasAll = [...voters, ...learners].every((id) => (
        this.#world.members.get(id)!.applied.at(-1)?.data === 'calm'));
      if (hasAll) return;
    }
    assert.fail('the members do not come together');
  }

  #anyMessage(): number {
    return this.#random.integer(0, this.#world.messages.length);
  }

  #next(): string {
    this.#count += 1;
    return String(this.#count);
  }

  #oneOf<T>(all: readonly T[]): T {
    return all[this.#random.integer(0, all.length - 1)]!;
  }
}
