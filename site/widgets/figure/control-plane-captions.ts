// Captions for control plane replicas: etcd's Raft events and Lease-based
// leader election.
import { SAID } from '../../../engine/index.ts';
import type { EntryOf } from '../../../engine/index.ts';
import { capital } from '../../client/capitalize.ts';
import type { Captions } from './figure-data.ts';
import { called } from './component-names.ts';

export function raftTelling(entry: EntryOf<'raft'>): Captions {
  const { actor, change, role, term, leader, lastIndex, commit } = entry;
  const tell = (says: string, because: string): Captions =>
    ({ travel: 'alone', doing: '', says: `*${actor}* ${says}.`, because });
  if (change === 'log') {
    return tell(`has ${lastIndex} entries, and knows ${commit} as committed`,
      'An entry is committed once a majority has it on its disks.');
  }
  if (role === 'leader') {
    return tell(`leads in term ${term}`,
      'A majority has voted for it. Every write goes through it now.');
  }
  if (role === 'candidate') {
    return tell(`asks for votes in term ${term}`,
      'Each member has one vote in a term.');
  }
  if (role === 'pre-candidate') {
    return tell('hears no leader',
      'It asks whether a majority would vote for it, before it begins a term.');
  }
  return leader === undefined
    ? tell(`has no leader in term ${term}`, 'It can commit nothing by itself.')
    : tell(`follows *${leader}*`, 'It copies the log of its leader.');
}

const SAYINGS: readonly (readonly [string, string, string, string])[] = [
  [SAID.leads, 'leads', 'takes over',
    'Its name is in the Lease now, and it begins to work.'],
  [SAID.standsBy, 'stands by', 'stands by',
    'It reads the Lease, and waits until that stands still for 15 s.'],
  [SAID.lost, 'gives up', 'gives up',
    'It could not renew its Lease for 10 s, so another may lead by now.'],
  [SAID.serves, 'serves', '', 'API servers need no leader: all of them work.'],
];

/** Returns the caption for a replica's log message about its role, or undefined
 *  for any other message. */
export function replicaTelling(
  { actor, text }: EntryOf<'says'>,
): Captions | undefined {
  const found = SAYINGS.find(([said]) => text.startsWith(said));
  if (found === undefined) return undefined;
  const [, does, doing, because] = found;
  return {
    travel: 'alone', says: `${capital(called(actor))} ${does}.`, doing, because,
  };
}
