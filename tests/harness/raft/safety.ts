// Checks Raft's safety properties during a simulation. It observes only the
// members' messages, applied entries and disks, not their decision logic.

import type {
  Entry, Message, Read, Stored,
} from '../../../engine/control-plane/etcd/raft/index.ts';
import { storedIn } from '../../../engine/control-plane/etcd/raft-storage.ts';
import type { Member, Witness } from './stepped-group.ts';

export const PROPERTIES = [
  'one leader a term', 'one vote a term', 'votes are on the disk', 'logs match',
  'acknowledged is kept', 'nobody can win without what is committed',
  'leaders have all that is committed', 'all apply the same', 'reads are fresh',
] as const;

export class Violation extends Error {
  readonly property: typeof PROPERTIES[number];

  constructor(property: typeof PROPERTIES[number], detail: string) {
    super(`${property}: ${detail}`);
    this.property = property;
  }
}

export class Safety implements Witness {
  /** Every entry that any member has applied, with the term that the member was
   *  in when it applied the entry. */
  readonly committed: { readonly entry: Entry; readonly term: number }[] = [];
  answeredReads = 0;
  readonly #leaders = new Map<number, string>();
  readonly #votes = new Map<string, string>();
  /** Each entry seen and the term of its predecessor, keyed by "index/term". */
  readonly #entries = new Map<string, string>();
  /** For each member, the last log index that it acknowledged, and its term at
   *  that time. */
  readonly #acknowledged = new Map<string, { term: number; index: number }>();
  /** For each read, the number of entries that were committed when it was
   *  requested. */
  readonly #asked = new Map<string, number>();
  readonly #members: () => readonly Member[];
  #haveMembersChanged = false;

  constructor(members: () => readonly Member[]) {
    this.#members = members;
  }

  sent(message: Message): void {
    const { type, from, to, term } = message;
    if (type === 'vote' || (type === 'voteReply' && message.isGranted)) {
      const choice = type === 'vote' ? from : to;
      same(this.#votes, `${from} ${term}`, choice, 'one vote a term');
      const voter = this.#members().find(({ id }) => id === from)!;
      const { term: stored, vote } = durable(voter).ballot;
      if (stored < term || (stored === term && vote !== choice)) {
        throw new Violation('votes are on the disk', `${from} in term ${term}`);
      }
    } else if (type === 'append') {
      same(this.#leaders, term, from, 'one leader a term');
      message.entries.forEach((entry, i) => {
        const before = message.entries[i - 1] ?? message.previous;
        same(this.#entries, `${entry.index}/${entry.term}`,
          JSON.stringify([before.term, entry]), 'logs match');
      });
    } else if (type === 'appendReply' && message.hint === undefined) {
      const known = this.#acknowledged.get(from);
      if (known?.term === term && known.index > message.index) return;
      this.#acknowledged.set(from, { term, index: message.index });
    }
  }

  applied({ id, raft, applied, first }: Member, entry: Entry): void {
    const known = this.committed[entry.index - 1]?.entry;
    if (entry.index !== applied.length || (known ?? entry) !== entry) {
      throw new Violation('all apply the same', `${id} at ${entry.index}`);
    }
    if (known !== undefined) return;
    this.committed.push({ entry, term: raft.status.term });
    this.#haveMembersChanged ||= raft.status.membership !== first;
    if (!this.#haveMembersChanged) this.#checkFinal(entry, first.voters);
  }

  /** Checks that this committed entry would survive if all members lost power
   *  now: no member that lacks the entry may be able to win an election. */
  #checkFinal(entry: Entry, voters: readonly string[]): void {
    const logs = this.#members().filter(({ id }) => voters.includes(id))
      .map((member) => logOf(durable(member)));
    for (const log of logs) {
      if (log[entry.index - 1] === entry) continue;
      const votes = logs.filter((other) => rankOf(other) <= rankOf(log));
      if (2 * votes.length <= voters.length) continue;
      throw new Violation('nobody can win without what is committed',
        `entry ${entry.index}`);
    }
  }

  asks(id: string): void {
    this.#asked.set(id, this.committed.length);
  }

  read(member: Member, { id, index }: Read): void {
    this.answeredReads += 1;
    if (index >= this.#asked.get(id)!) return;
    throw new Violation('reads are fresh', `${member.id} reads at ${index}`);
  }

  /** Checks that an idle Raft member still has every entry that it acknowledged
   *  and, if it is the leader, every entry committed in earlier terms. */
  atRest({ id, raft, records, first }: Member): void {
    const { role, term, lastIndex } = raft.status;
    const acknowledged = this.#acknowledged.get(id);
    if (acknowledged?.term === term && acknowledged.index > lastIndex) {
      throw new Violation('acknowledged is kept', `${id} in term ${term}`);
    }
    if (role !== 'leader') return;
    const log = logOf(storedIn(records, first));
    const lacking = this.committed.findIndex((each, i) => (
      each.term < term && log[i] !== each.entry));
    if (lacking === -1) return;
    throw new Violation('leaders have all that is committed',
      `${id} lacks entry ${lacking + 1} in term ${term}`);
  }
}

function durable({ records, synced, first }: Member): Stored {
  return storedIn(records.slice(0, synced), first);
}

function logOf({ snapshot, entries }: Stored): readonly Entry[] {
  return [...snapshot.data as Entry[] | undefined ?? [], ...entries];
}

/** Ranks a log by its last term and then its length, as Raft's up-to-date rule
 *  does. */
function rankOf(log: readonly Entry[]): number {
  return (log.at(-1)?.term ?? 0) * 1e6 + log.length;
}

function same<K>(
  known: Map<K, string>, key: K, value: string,
  property: Violation['property'],
): void {
  const before = known.get(key) ?? value;
  known.set(key, value);
  if (before === value) return;
  throw new Violation(property, `${String(key)}: ${before}, then ${value}`);
}
