// Tracks a replicated control plane for the figure: each replica's state, and
// which components are unavailable because no replica is active.
import {
  Leaders, machineOfReplica, REPLICATED, replicaWords, withoutMachine,
} from '../../../engine/index.ts';
import type { JournalEntry, Replica } from '../../../engine/index.ts';
import type { Absent, Put, ReplicaState } from './figure-data.ts';

export class Plane {
  readonly #put: Put;
  readonly #leaders = new Leaders();
  readonly #absent = new Set<string>();

  constructor(put: Put) {
    this.#put = put;
  }

  read(entry: JournalEntry): void {
    if (!this.#leaders.read(entry)) return;
    const all = this.#leaders.all();
    for (const each of all) this.#put(`seat/${each.name}`, seatOf(each));
    for (const slot of REPLICATED) {
      const own = all.filter(({ name }) => withoutMachine(name) === slot);
      const why: Absent['why'] = slot === 'kube-apiserver'
        ? 'crashed' : 'has no leader';
      const isAbsent = own.length > 0 && !own.some(isAtWork);
      if (isAbsent === this.#absent.has(slot)) continue;
      if (isAbsent) this.#absent.add(slot);
      else this.#absent.delete(slot);
      this.#put(`absent/${slot}`, isAbsent ? { kind: 'absent', why } : null);
    }
  }
}

function isAtWork({ does, away }: Replica): boolean {
  return away === undefined && (does === 'leads' || does === 'serves');
}

function seatOf(replica: Replica): ReplicaState {
  const { name, does, away, log } = replica;
  const isTrouble = away !== undefined || does === 'has no leader';
  return {
    kind: 'seat', slot: withoutMachine(name), machine: machineOfReplica(name)!,
    says: replicaWords(replica),
    ...(does === 'leads' && away !== 'down' && { isLeading: true }),
    ...(away !== undefined && { isAway: true }),
    ...(isTrouble && { isTrouble }),
    ...(log !== undefined && { log: [log.term, log.lastIndex, log.commit] }),
  };
}
