// Tests which built files the service worker is told to cache.
import assert from 'node:assert/strict';
import {
  existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import vm from 'node:vm';
import { BUILD_MARK } from '../../../site/build/build-id-placeholder.ts';
import { finishBuild } from '../../../site/build/finish-build.ts';

const PAGE = `<html data-build="${BUILD_MARK}">`;

test('keeps what every host serves and readers need', () => {
  const folder = mkdtempSync(join(tmpdir(), 'clusterwright-finish-'));
  const files = {
    '.nojekyll': '', '.well-known/a.txt': 'a', '404.html': PAGE,
    '_astro/a.js': 'a', 'course/index.html': PAGE, 'index.html': PAGE,
    'sandbox.html': PAGE,
    // These are only used for link previews, so they are not cached.
    'cards/a.png': 'a', 'q/a/index.html': PAGE, 'x/a/b/index.html': PAGE,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const id = finishBuild(folder);
  const worker = readFileSync(join(folder, 'service-worker.js'), 'utf8');
  const [lists] = worker.split('\n//');
  assert.deepEqual(
    { ...vm.runInNewContext(`${lists}; [...FILES, ...MARKED]`) as string[] },
    { ...['_astro/a.js', 'course/', '', `sandbox.html?v=${id}`] },
  );
  const notFound = readFileSync(join(folder, '404.html'), 'utf8');
  assert.equal(notFound, PAGE.replace(BUILD_MARK, id));
  rmSync(folder, { recursive: true });
});

test('GitHub Pages leaves no folder out', () => {
  assert.ok(existsSync('site/public/.nojekyll'));
});
