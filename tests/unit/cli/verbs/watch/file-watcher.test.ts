// Tests that file saves are detected even when fs.watch is silent or fails.

import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import fs, { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { onSave } from '../../../../../cli/verbs/watch/file-watcher.ts';

const SYSTEMS = {
  'tells of none': () => Object.assign(new EventEmitter(), { close() {} }),
  'has no watchers left': () => {
    throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
  },
  'gives up on a watcher': () => {
    const watcher = Object.assign(new EventEmitter(), { close() {} });
    setImmediate(() => watcher.emit('error', new Error('no space')));
    return watcher;
  },
};

for (const [name, watch] of Object.entries(SYSTEMS)) {
  test(`a save is heard of where the system ${name}`, async (t) => {
    const folder = mkdtempSync(join(tmpdir(), 'clusterwright-saves-'));
    const file = join(folder, 'keep-one.ts');
    writeFileSync(file, '');
    const mocked = t.mock.method(fs, 'watch', watch as never);
    syncBuiltinESMExports();
    let stop = (): void => {};
    t.after(() => {
      stop();
      mocked.mock.restore();
      syncBuiltinESMExports();
      rmSync(folder, { recursive: true });
    });
    await new Promise<void>((heard) => {
      stop = onSave(file, heard);
      writeFileSync(file, 'saved');
    });
    assert.equal(mocked.mock.callCount(), 1);
  });
}
