// Tests the on-disk log of `clusterwright cluster`: truncation, corruption and
// compaction.

import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { readRecords } from '../../../../cli/cluster/data/log-format.ts';
import { StoreFile } from '../../../../cli/cluster/data/store-file.ts';
import { createStore } from '../../../../engine/entry/served-cluster.ts';

const scratch = mkdtempSync(join(tmpdir(), 'store-file-'));
after(() => rmSync(scratch, { recursive: true }));

/** Creates a store that writes its commits to a new file. */
function kept(name: string, slackBytes?: number) {
  const path = join(scratch, name);
  const { file } = StoreFile.open(path, { slackBytes });
  const store = createStore();
  const present = () =>
    ({ revision: store.revision, keys: store.range('', '~').found });
  const commit = (key: string, value?: string): void => {
    store.txn([], [value === undefined
      ? { op: 'delete', key } : { op: 'put', key, value }], []);
    file.note(store.changesSince(store.revision));
    file.write(store.revision * 1000, present);
  };
  return { path, file, present, commit };
}

function valuesIn(bytes: Buffer): string {
  return readRecords(bytes, 'f').saved.keys.map(({ value }) => value).join('');
}

test('a file that is cut anywhere gives the commits before the cut', () => {
  const { path, file, commit } = kept('cut');
  const states = [{ size: statSync(path).size, values: '' }];
  for (const [key, value, values] of [
    ['a', 'ä\n', 'ä\n'], ['b', '2', 'ä\n2'], ['a', undefined, '2'],
  ] as const) {
    commit(key, value);
    file.sync();
    states.push({ size: statSync(path).size, values });
  }
  file.close();
  const bytes = readFileSync(path);
  for (let end = states[0]!.size; end <= bytes.length; end += 1) {
    assert.equal(valuesIn(bytes.subarray(0, end)),
      states.findLast(({ size }) => size <= end)!.values);
  }
});

test('a changed byte in what was confirmed is never passed over', () => {
  const { path, file, commit } = kept('changed');
  commit('a', '1');
  file.sync();
  commit('b', '2');
  // Do not corrupt the last newline. That would merge the final record with the
  // seal (the closing record) that confirms it.
  const confirmed = statSync(path).size - 1;
  file.seal(9_000);
  file.close();
  for (let at = 0; at < confirmed; at += 1) {
    const bytes = readFileSync(path);
    bytes[at]! ^= 1;
    assert.throws(() => valuesIn(bytes), /f is damaged at byte \d+/, `${at}`);
  }
});

test('a hole in what was not synced yet ends the file there', () => {
  const { path, file, commit } = kept('hole');
  commit('a', '1');
  file.sync();
  const synced = statSync(path).size;
  commit('b', '2');
  commit('c', '3');
  file.close();
  assert.equal(valuesIn(readFileSync(path).fill(0, synced, synced + 20)), '1');
});

test('the log is rewritten before old records dominate it', () => {
  const { path, file, commit, present } = kept('anew', 2_000);
  for (let i = 0; i < 300; i += 1) {
    commit(`k${i % 5}`, String(i));
    assert.ok(statSync(path).size < 4_000);
  }
  commit('k0');
  file.close();
  const { file: again, saved } = StoreFile.open(path);
  again.close();
  assert.deepEqual(saved, { ...present(), at: 302_000 });
});
