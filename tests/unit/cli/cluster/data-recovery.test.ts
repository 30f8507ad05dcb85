// Tests how `clusterwright cluster` detects and recovers a data folder that was
// damaged by disk faults, stale backups or manual edits.

import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { openFolder } from '../../../../cli/cluster/data/folder.ts';
import { StoreFile } from '../../../../cli/cluster/data/store-file.ts';
import { createStore } from '../../../../engine/entry/served-cluster.ts';

const scratch = fs.mkdtempSync(join(tmpdir(), 'lost-writes-'));
after(() => fs.rmSync(scratch, { recursive: true }));

const PAIR = { cert: '', key: '' };
const SETTINGS = {
  port: 1, nodes: 0,
  secrets: { authority: PAIR, admin: PAIR, token: '', signingKey: '' },
};
const LOG = 'store.log';
const WATERMARK = 'store.log.watermark';

/** Creates a data folder with an open store. Closing the store without writing
 *  its seal (the closing record) leaves the same files as `kill -9`. */
function running(slackBytes?: number) {
  const path = fs.mkdtempSync(join(scratch, 'data-'));
  const folder = openFolder(path);
  folder.keep(SETTINGS);
  folder.close();
  const { file } = StoreFile.open(join(path, LOG), { slackBytes });
  const store = createStore();
  const write = (key: string): void => {
    store.txn([], [{ op: 'put', key, value: key }], []);
    file.note(store.changesSince(store.revision));
    file.write(1, () =>
      ({ revision: store.revision, keys: store.range('', '~').found }));
  };
  const confirm = (keys: string): void => {
    for (const key of keys) {
      write(key);
      file.sync();
    }
  };
  return { path, file, write, confirm };
}

function restart(path: string, recover = false) {
  const warnings: string[] = [];
  const folder = openFolder(path,
    { recover, warn: (message) => warnings.push(message) });
  const saved = folder.takeSaved();
  folder.keep(SETTINGS);
  folder.close();
  const keys = (saved?.keys ?? []).map(({ key }) => key).sort().join('');
  return { keys, revision: saved?.revision, warnings };
}

function filesIn(path: string): Record<string, string> {
  return Object.fromEntries(fs.readdirSync(path).map((name) =>
    [name, fs.readFileSync(join(path, name), 'latin1')]));
}

/** Returns the new text of a log, or undefined to delete it. */
type Change = (log: string) => string | undefined;

function change(path: string, how: Change): void {
  const file = join(path, LOG);
  const text = how(fs.readFileSync(file, 'latin1'));
  if (text === undefined) fs.rmSync(file);
  else fs.writeFileSync(file, text, 'latin1');
}

function startOf(log: string, key: string): number {
  return log.lastIndexOf('\n', log.indexOf(`"key":"${key}"`)) + 1;
}

function lineOf(log: string, key: string): string {
  const start = startOf(log, key);
  return log.slice(start, log.indexOf('\n', start) + 1);
}

/** Each row has a way to damage the log, the expected error, and the keys that
 *  recovery should restore. */
const DAMAGE: Record<string, [Change, RegExp, string]> = {
  'cut between lines': [(log) => log.slice(0, startOf(log, 'c')),
    /cut off or replaced by an older copy: .*revision 3, .*revision 5 /, 'ab'],
  'cut within a line': [(log) => log.slice(0, startOf(log, 'c') + 20),
    /damaged or cut off at byte \d+/, 'ab'],
  'zeroed': [(log) => log.slice(0, startOf(log, 'c')).padEnd(log.length, '\0'),
    /damaged or cut off at byte \d+/, 'ab'],
  'emptied': [() => '', /damaged at byte 0/, ''],
  'deleted': [() => undefined, /store.log is missing/, ''],
  'without its first line': [(log) => log.slice(log.indexOf('\n') + 1),
    /damaged at byte 0/, 'abcd'],
  'without a middle line': [(log) => log.replace(lineOf(log, 'b'), ''),
    /missing or misplaced records/, 'acd'],
  'with a repeated line': [(log) => log + lineOf(log, 'a'),
    /missing or misplaced records/, 'abcd'],
  'changed in its last write': [(log) => log.replace('e":"d"', 'e":"e"'),
    /damaged .*at byte \d+/, 'abc'],
};

for (const [name, [how, cause, left]] of Object.entries(DAMAGE)) {
  test(`a log that is ${name} is refused, and can be recovered`, () => {
    for (const isCleanStop of [true, false]) {
      const { path, file, confirm } = running();
      confirm('abcd');
      if (isCleanStop) file.seal(1);
      file.close();
      change(path, how);
      const before = filesIn(path);
      assert.throws(() => restart(path),
        { name: 'UsageError', message: cause });
      assert.throws(() => restart(path), /from a backup, or add --recover/);
      assert.deepEqual(filesIn(path), before);

      const { warnings, ...recovered } = restart(path, true);
      assert.deepEqual(recovered, { keys: left, revision: 5 });
      assert.match(warnings.join(), /Recovered \d objects.* in .*damaged-1/);
      assert.equal(filesIn(join(path, 'damaged-1'))[LOG], before[LOG]);
      assert.deepEqual(restart(path), { ...recovered, warnings: [] });
    }
  });
}

test('the log of another cluster is refused, even if it is longer', () => {
  const [own, other] = [running(), running()];
  own.confirm('ab');
  other.confirm('wxyz');
  own.file.close();
  other.file.close();
  fs.copyFileSync(join(other.path, LOG), join(own.path, LOG));
  assert.throws(() => restart(own.path), /edited, cut off or replaced/);
});

test('an unconfirmed write that is torn is dropped with a warning', () => {
  for (const how of [
    (log: string) => log.slice(0, -5),
    (log: string) => log.replace('e":"c"', '\0\0\0\0\0\0'),
  ]) {
    const { path, file, write, confirm } = running();
    confirm('ab');
    write('c');
    file.close();
    change(path, how);
    const { keys, warnings } = restart(path);
    assert.equal(keys, 'ab');
    assert.match(warnings.join(), /^dropped an unfinished write \(\d+ bytes\)/);
    assert.deepEqual(restart(path).warnings, []);
  }
});

test('a watermark that lags after a power failure loses nothing', () => {
  const { path, file, confirm } = running();
  confirm('a');
  const earlier = fs.readFileSync(join(path, WATERMARK));
  confirm('bc');
  file.close();
  fs.writeFileSync(join(path, WATERMARK), earlier);
  assert.deepEqual(restart(path, true),
    { keys: 'abc', revision: 4, warnings: [] });
  change(path, (log) => log.slice(0, startOf(log, 'c')));
  assert.throws(() => restart(path), /revision 4 were confirmed/);
});

test('a lost watermark is refused, and no recovery replaces a copy', () => {
  const { path, file, confirm } = running();
  confirm('ab');
  file.close();
  fs.rmSync(join(path, WATERMARK));
  assert.throws(() => restart(path), /watermark is missing/);
  assert.equal(restart(path, true).keys, 'ab');
  fs.writeFileSync(join(path, WATERMARK), '');
  assert.throws(() => restart(path), /watermark is damaged/);
  assert.match(restart(path, true).warnings.join(), /damaged-2/);

  fs.rmSync(join(path, 'cluster.json'));
  const { keys, warnings } = restart(path);
  assert.equal(keys, 'ab');
  assert.match(warnings.join(), /cluster.json is missing.* new credentials/);
});

test('without cluster.json, lost writes are still noticed', () => {
  const { path, file, confirm } = running();
  confirm('ab');
  file.close();
  fs.rmSync(join(path, 'cluster.json'));
  change(path, (log) => log.slice(0, startOf(log, 'b')));
  assert.throws(() => restart(path), /older copy/);
  fs.rmSync(join(path, LOG));
  fs.renameSync(join(path, WATERMARK), join(path, 'kubeconfig'));
  assert.throws(() => restart(path), /store.log is missing/);
});

test('a crash at any step of a compaction restarts by itself', (t) => {
  const { path, file, confirm } = running(0);
  confirm('a');
  const copies: string[] = [];
  const copy = (): void => {
    copies.push(`${path}-${copies.length}`);
    fs.cpSync(path, copies.at(-1)!, { recursive: true });
  };
  const { renameSync } = fs;
  const spy = t.mock.method(fs, 'renameSync', (from: string, to: string) => {
    copy();
    renameSync(from, to);
    copy();
  });
  confirm('b');
  spy.mock.restore();
  file.close();
  assert.deepEqual(copies.map((each) => restart(each))
    .map(({ keys, warnings }) => keys + warnings.join()),
  ['a', 'a', 'a', 'ab', 'ab', 'ab']);
});

test('damage to a compacted log is refused', () => {
  const { path, file, confirm } = running(0);
  confirm('a');
  const older = filesIn(path)[LOG]!;
  confirm('bc');
  file.close();
  const compacted = filesIn(path)[LOG]!;
  assert.match(compacted, /^.*"keys":2/);
  for (const [text, cause] of [
    [older, /older copy/],
    [compacted.slice(0, startOf(compacted, 'c')), /older copy/],
    [compacted.slice(0, startOf(compacted, 'b')), /damaged at byte/],
    [compacted.replace(lineOf(compacted, 'a'), ''), /damaged at byte/],
  ] as const) {
    change(path, () => text);
    assert.throws(() => restart(path), cause);
  }
  assert.equal(restart(path, true).keys, 'bc');
});

test('a folder from before watermarks is checked as far as possible', () => {
  const log = gunzipSync(fs.readFileSync(
    new URL('format-1/killed.log.gz', import.meta.url))).toString('latin1');
  const old = (how: Change) => {
    const path = fs.mkdtempSync(join(scratch, 'old-'));
    fs.writeFileSync(join(path, 'cluster.json'),
      JSON.stringify({ version: 1, ...SETTINGS }));
    fs.writeFileSync(join(path, LOG), log, 'latin1');
    change(path, how);
    return restart(path);
  };
  const middle = lineOf(log, '/registry/configmaps/default/a');
  for (const how of [
    () => undefined, () => log.replace(middle, ''),
    () => `${log.slice(0, -9)}?${log.slice(-8)}`, () => `${log.slice(0, -1)}?`,
    () => log.slice(0, -100).padEnd(log.length, '\0'),
  ]) assert.throws(() => old(how), /--recover/, String(how));
  assert.match(old(() => log.slice(0, -100)).warnings.join(),
    /dropped an unfinished write .* the copy may be incomplete/);
});
