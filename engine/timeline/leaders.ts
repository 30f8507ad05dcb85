// Reads from a journal who leads and who follows on the machines of a control
// plane. It tells what each replica believes, so two may lead at one time.

import type { EntryOf, JournalEntry } from '../machinery/contract/journal.ts';
import { machineOfReplica, SAID, withoutMachine }
  from '../machinery/contract/replica-names.ts';
import { standingAfter } from './downtime.ts';

/** Slots that have a replica on such a machine, in the order of pictures. */
export const REPLICATED = [
  'etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager',
] as const;

export interface Replica {
  /** 'etcd/cp-1' */
  readonly name: string;
  /** Part that it believes to have, or had last. */
  readonly does:
    'starts' | 'serves' | 'stands by' | 'leads' | 'follows' | 'has no leader';
  readonly away?: 'down' | 'paused' | 'cut off';
  /** Term and log of a member of etcd. */
  readonly log?: Pick<EntryOf<'raft'>, 'term' | 'lastIndex' | 'commit'>;
}

export class Leaders {
  readonly #replicas = new Map<string, Replica>();
  readonly #cut = new Set<string>();

  /** Gives all replicas, by machine and then in the order of their slots. */
  all(): readonly Replica[] {
    const place = ({ name }: Replica): string => `${machineOfReplica(name)} ${
      REPLICATED.findIndex((slot) => slot === withoutMachine(name))}`;
    return [...this.#replicas.values()]
      .map((each): Replica => (each.away || !this.#cut.has(each.name)
        ? each : { ...each, away: 'cut off' }))
      .sort((a, b) => (place(a) < place(b) ? -1 : 1));
  }

  /** Takes each entry of a run in turn. Tells whether it was about replicas. */
  read(entry: JournalEntry): boolean {
    if (entry.kind === 'fault') return this.#fault(entry);
    const name = entry.actor;
    if (entry.kind === 'raft') {
      const { role, leader, term, lastIndex, commit } = entry;
      const does = role === 'leader' ? 'leads'
        : leader === undefined ? 'has no leader' : 'follows';
      const log = { term, lastIndex, commit };
      this.#replicas.set(name, { name, does, log });
      return true;
    }
    if (entry.kind !== 'says' || !isReplica(name)) return false;
    if (entry.trouble === 'failed') this.#change(name, 'down');
    const [, does] = DEEDS.find(([said]) => entry.text.startsWith(said)) ?? [];
    if (does !== undefined) this.#replicas.set(name, { name, does });
    return true;
  }

  #fault({ what, target, hits = [target] }: EntryOf<'fault'>): boolean {
    if (this.#replicas.size === 0) return false;
    if (what === 'heal') this.#cut.clear();
    if (what === 'partition') this.#partition(target);
    if (standingAfter(what) === undefined) return true;
    for (const name of hits) this.#change(name, what);
    return true;
  }

  #change(name: string, what: string): void {
    const replica = this.#replicas.get(name);
    if (replica === undefined) return;
    const { away, ...rest } = replica;
    if (standingAfter(what) !== 'up') {
      const isFrozen = what === 'pause' && away !== 'down';
      this.#replicas.set(name, { ...rest, away: isFrozen ? 'paused' : 'down' });
    } else if (away === 'down' || what === 'replace') {
      this.#replicas.set(name, { ...rest, does: 'starts' });
    } else this.#replicas.set(name, rest);
  }

  /** Takes the side with fewer replicas for the one that is cut off. */
  #partition(target: string): void {
    const [a = [], b = []] = target.split(' | ').map((side) =>
      side.split(', '));
    const on = (side: readonly string[]): string[] =>
      [...this.#replicas.keys()].filter((name) => side.some((each) =>
        [name, withoutMachine(name), machineOfReplica(name)].includes(each)));
    const [one, other] = [on(a), on(b)];
    for (const name of one.length <= other.length ? one : other) {
      this.#cut.add(name);
    }
  }
}

const DEEDS = [
  [SAID.serves, 'serves'], [SAID.standsBy, 'stands by'], [SAID.leads, 'leads'],
] as const;

function isReplica(name: string): boolean {
  return machineOfReplica(name) !== undefined
    && REPLICATED.some((slot) => slot === withoutMachine(name));
}

/** Says in a few words what a replica does: 'leads', 'is frozen'. */
export function replicaWords({ does, away }: Replica): string {
  if (away === undefined) return does;
  if (away === 'down') return 'is down';
  const how = away === 'paused' ? 'frozen' : away;
  return does === 'leads' ? `${how}, thinks it leads` : `is ${how}`;
}
