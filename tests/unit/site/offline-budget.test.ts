// The build fails when the offline cache outgrows its budget.
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { finishing, offlineFiles } from '../../../site/build/finish-build.ts';
import { checkOfflineBudget, offlineBudget }
  from '../../../site/build/offline-budget.ts';

const top = mkdtempSync(join(tmpdir(), 'clusterwright-budget-'));
after(() => rmSync(top, { recursive: true }));

function built(files: Record<string, string | Buffer>) {
  const folder = mkdtempSync(join(top, 'dist-'));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

// Random bytes do not compress, and a repeated letter takes almost no space.
const folder = built({
  '_astro/a.js': randomBytes(20_000),
  'course/a/index.html': 'a'.repeat(1_000_000),
  'grounds/a.json': randomBytes(30_000),
  'grounds/b.json': randomBytes(30_000),
  'cards/a.png': randomBytes(500_000),
  '404.html': randomBytes(500_000),
});

test('counts the compressed size of the files that are stored', () => {
  assert.equal(checkOfflineBudget(folder, offlineFiles(folder), 100_000),
    'The offline cache holds 0.08 MB in 4 files (1.08 MB uncompressed). '
    + 'Its budget is 0.10 MB.');
});

test('over the budget, the error lists the largest groups first', () => {
  assert.throws(
    () => checkOfflineBudget(folder, offlineFiles(folder), 80_000),
    ({ message }: Error) => {
      assert.deepEqual(message.split('\n').slice(2, -1), [
        '  grounds/**.json: 0.06 MB in 2 files (0.06 MB uncompressed)',
        '  _astro/**.js: 0.02 MB in 1 file (0.02 MB uncompressed)',
        '  course/**.html: 0.00 MB in 1 file (1.00 MB uncompressed)',
      ]);
      return true;
    },
  );
});

test('a build fails over the budget in package.json', () => {
  const dir = pathToFileURL(built({ 'a.bin': randomBytes(offlineBudget()) }));
  const done = finishing.hooks['astro:build:done']!;
  assert.throws(() => done({ dir, logger: { info() {} } } as never),
    /The largest groups of files are:\n {2}a\.bin/);
});
