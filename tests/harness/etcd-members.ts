// A standalone etcd cluster and a client for tests. It uses the simulation
// kernel, disks and network, without Kubernetes.

import { MemoryDisk } from '../../engine/cluster/memory-disk.ts';
import { storageOverMembers } from
  '../../engine/control-plane/apiserver/store/etcd-failover-client.ts';
import { storageOver } from
  '../../engine/control-plane/apiserver/store/storage.ts';
import type { Storage } from
  '../../engine/control-plane/apiserver/store/storage.ts';
import { etcdMember } from '../../engine/control-plane/etcd/index.ts';
import type { AdminRequest } from '../../engine/control-plane/etcd/index.ts';
import type { Call } from '../../engine/kernel/call.ts';
import { Kernel } from '../../engine/kernel/kernel.ts';
import { localRealm } from '../../engine/kernel/local-realm.ts';
import { createRandom } from '../../engine/kernel/random.ts';
import { Realm } from '../../engine/kernel/realm.ts';
import { microsOf } from '../../engine/kernel/time.ts';
import type { Network } from '../../engine/machinery/contract/component.ts';
import { createContext, createRecording } from
  '../../engine/machinery/context/context.ts';
import { createDisk } from '../../engine/machinery/client/disk-client.ts';
import type { RaftEntry, RecordedBody } from
  '../../engine/machinery/contract/journal.ts';
import { createNetwork } from '../../engine/machinery/client/network.ts';
import { apiErrors } from '../../engine/machinery/client/realm-errors.ts';

interface Options {
  readonly size?: number;
  readonly seed?: number;
  readonly snapshotCount?: number;
  readonly latencyMs?: readonly [number, number];
}

export class EtcdMembers {
  readonly names: string[];
  readonly kernel: Kernel<object>;
  readonly disks = new Map<string, MemoryDisk>();
  /** The latest Raft state that each running member has reported. */
  readonly views = new Map<string, RaftEntry>();
  readonly said: string[] = [];
  readonly #options: Options;
  #network: Network | undefined;

  constructor(options: Options = {}) {
    const { size = 3, seed = 1, latencyMs: [low, high] = [1, 3] } = options;
    this.#options = options;
    this.names = Array.from({ length: size }, (_, i) => `m${i + 1}`);
    const refuse = (_: unknown, ...more: unknown[]): void => {
      throw new Error(`seed ${seed}: ${JSON.stringify(more)}`);
    };
    this.kernel = new Kernel<object>({
      seed: String(seed), epoch: 0,
      latency: (_, __, random) => random.integer(microsOf(low), microsOf(high)),
    }, {
      settled: () => {}, pushed: () => {}, unhandled: refuse, failed: refuse,
      said: ({ name }, text) => { this.said.push(`${name} ${text}`); },
      recorded: ({ name }, recorded) => {
        const body = recorded as RecordedBody;
        if (body.kind === 'raft') this.views.set(name, body);
      },
    });
    for (const name of this.names) this.add(name, this.names);
    this.kernel.add({
      name: 'client', machine: 'client', wiring: {}, openNetwork: true,
      listens: ['client'],
      realm: () => localRealm(new Realm((realm) => {
        this.#network = createNetwork(realm);
        realm.listen('client', function* (turn) {
          yield* [];
          (turn as () => void)();
        });
      }, apiErrors)),
    });
    void this.kernel.start('client');
  }

  get now(): number {
    return this.kernel.now / 1000;
  }

  /** Adds and starts a member. Leave `members` empty for one that joins an
   *  existing cluster. */
  add(name: string, members: readonly string[] = []): void {
    const { seed, snapshotCount = 10_000 } = this.#options;
    const disk = new MemoryDisk(createRandom(`${seed}/${name}`), this.kernel);
    this.disks.set(name, disk);
    this.kernel.add({
      name, machine: name, wiring: { disk }, openNetwork: true,
      mayRecord: true, listens: [name],
      bootData: () => ({ disk: disk.contents() }),
      realm: () => localRealm(new Realm((realm) => {
        etcdMember({ members, snapshotCount })({
          ...createContext(realm, { name }), ...createRecording(realm),
          network: createNetwork(realm), disk: createDisk(realm),
        });
      }, apiErrors)),
    });
    void this.kernel.start(name);
  }

  run(ms: number, until?: () => boolean): void {
    this.kernel.run(this.kernel.now + microsOf(ms), until);
  }

  /** The name of the running leader with the highest term, if there is one. */
  get leader(): string | undefined {
    return [...this.views].filter(([, { role }]) => role === 'leader')
      .sort(([, a], [, b]) => b.term - a.term)[0]?.[0];
  }

  /** Waits until a leader is elected and all members know it, then returns its
   *  name. */
  settle(): string {
    this.run(30_000, () => this.leader !== undefined);
    this.run(300);
    return this.leader!;
  }

  others(name: string): string[] {
    return this.names.filter((each) => each !== name);
  }

  kill(name: string): void {
    this.kernel.crash(name);
    this.views.delete(name);
  }

  powerOff(name: string): void {
    this.kernel.powerOff(name);
    this.disks.get(name)!.losePower();
    this.views.delete(name);
  }

  /** Restarts a stopped member, or resumes a paused one. */
  start(name: string): void {
    if (!this.kernel.machine(name).isUp) this.kernel.powerOn(name);
    void this.kernel.start(name);
  }

  /** Cuts the named etcd members off from the other members. The test client
   *  can still reach them. */
  isolate(names: readonly string[], oneWay = false): void {
    this.kernel.cut({
      a: ({ name }) => names.includes(name),
      b: ({ name }) => name !== 'client' && !names.includes(name),
      oneWay,
    });
  }

  heal(): void {
    this.kernel.network.heal();
  }

  /** Returns a storage client for one member, or for any of several. */
  at(members: string | readonly string[]): Storage {
    const network = this.#network!;
    return typeof members === 'string' ? storageOver(network, members)
      : storageOverMembers({ network }, members);
  }

  /** Runs `turn` inside the simulated etcd client's process, where it can make
   *  network calls. */
  act(turn: () => void): void {
    void this.kernel.ask('client', turn, () => {});
  }

  /** Runs the simulation until the call completes. Returns its result or throws
   *  its error. */
  ask<T>(ask: () => Call<T>): T {
    let outcome: (() => T) | undefined;
    this.act(() => {
      ask().then(
        (value) => { outcome = () => value; },
        (error: unknown) => { outcome = () => { throw error; }; },
      );
    });
    this.run(60_000, () => outcome !== undefined);
    return outcome!();
  }

  administer(member: string, request: AdminRequest): unknown {
    const answer = this.ask(() => this.#network!.call(member, request));
    return (answer as { ok: unknown }).ok;
  }

  put(member: string, key: string, value: unknown): number {
    const ops = [{ op: 'put', key, value }] as const;
    return this.ask(() => this.at(member).txn([], ops, [])).revision;
  }

  get(member: string, key: string, serializable = false): unknown {
    const { found } = this.ask(() => (
      this.at(member).range(key, undefined, { serializable })));
    return found[0]?.value;
  }
}
