// Known Raft implementation bugs, each as a patch to our Raft source, and a
// function that loads a patched copy. Tests use these bugs to show that the
// fuzzer can find them.

import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Raft } from '../../../engine/control-plane/etcd/raft/index.ts';

const CORE = 'engine/control-plane/etcd/raft';
const MAY_GO_NOW = '!isNewBallot\n      && OF_LEADER.includes(type)';

export type Change = readonly [file: string, right: string, wrong: string];

export const PLANTED: Readonly<Record<string, Change>> = {
  'a vote is answered before it is stored':
    ['raft.ts', MAY_GO_NOW, `type === 'voteReply' || ${MAY_GO_NOW}`],
  'an append is answered before it is stored':
    ['raft.ts', MAY_GO_NOW, `type === 'appendReply' || ${MAY_GO_NOW}`],
  'an older term\'s entry is committed by count':
    ['leader.ts', ' || log.termAt(index) !== state.term', ''],
  'a late append cuts the log': ['follower.ts',
    'if (fresh !== -1) log.append(entries.slice(fresh))',
    'log.append(entries)'],
  'an old leader answers a read':
    ['leader.ts', 'round <= answered', 'round <= Infinity'],
  'a new leader answers a read before it knows what is committed':
    ['leader.ts', ' || !this.#knowsCommit) return', ') return'],
  'a member votes twice in a term':
    ['election.ts', 'state.vote === undefined && ', ''],
  'the longer log wins, whatever its term': ['election.ts',
    'theirs.term === ours.term\n', 'true\n'],
  'a heartbeat commits entries that the leader has not sent': ['follower.ts',
    '{ from, commit, round }: Message<Heartbeat>,\n): void {',
    '{ from, commit, round }: Message<Heartbeat>,\n): void {'
      + 'commit = Math.min(commit + 1, state.log.last.index);'],
  'a restart forgets the vote':
    ['state.ts', 'this.vote = ballot.vote;', ''],
  'half of the members are a majority':
    ['quorum.ts', 'Math.floor(voters / 2) + 1', 'Math.ceil(voters / 2)'],
  'a follower takes entries behind one of another term': ['follower.ts',
    '!log.has(previous)', 'previous.index > log.last.index'],
};

export async function coreWith(
  [file, right, wrong]: Change, folder: string,
): Promise<typeof Raft> {
  for (const part of [CORE, 'engine/kernel/assert.ts']) {
    cpSync(part, join(folder, part), { recursive: true });
  }
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  const path = join(folder, CORE, file);
  const parts = readFileSync(path, 'utf8').split(right);
  assert.equal(parts.length, 2, `${file} has "${right}" once`);
  writeFileSync(path, parts.join(wrong));
  const door = pathToFileURL(join(folder, CORE, 'index.ts')).href;
  return (await import(door) as { Raft: typeof Raft }).Raft;
}
