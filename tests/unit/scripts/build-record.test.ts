// Tests detecting whether the built site is up to date with its sources.

import { after, beforeEach, test } from 'node:test';
import assert from 'node:assert/strict';
import {
  mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import {
  isBuilt, recordBuild, sourcesDigest,
} from '../../../scripts/build-record.mjs';

let root = '';
const made: string[] = [];
after(() => made.forEach((folder) => rmSync(folder, { recursive: true })));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

const isCurrent = (env = {}): boolean =>
  isBuilt(root, sourcesDigest(root, env));

/** Start each test with a project whose course has just been built. */
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'clusterwright-build-'));
  made.push(root);
  write('package.json', '{}');
  write('content/01-state/one.mdx', 'one');
  write('content/01-state/two.mdx', 'two');
  const sources = sourcesDigest(root, {});
  write('dist/service-worker.js', 'const BUILD = 1;');
  recordBuild(root, sources);
});

test('a build is served again while its sources are the same', () => {
  assert.equal(isCurrent(), true);
  write('content/01-state/one.mdx', 'one');
  write('work/first-loop/keep-one.ts', 'a learner\'s own');
  write('node_modules/a/index.js', 'a');
  assert.equal(isCurrent(), true);
});

test('a changed, added, removed or renamed file forces a rebuild', () => {
  const two = 'content/01-state/two.mdx';
  write(two, 'three');
  assert.equal(isCurrent(), false, 'changed');
  write(two, 'two');
  assert.equal(isCurrent(), true, 'changed back');
  renameSync(join(root, two), join(root, 'content/01-state/deux.mdx'));
  assert.equal(isCurrent(), false, 'renamed');
  rmSync(join(root, 'content/01-state/deux.mdx'));
  assert.equal(isCurrent(), false, 'deleted');
  write(two, 'two');
  write('site/pages/new.astro', '');
  assert.equal(isCurrent(), false, 'new');
});

test('another build in dist/, or none, is not served as this one', () => {
  assert.equal(isCurrent({ COURSE_BASE: '/course/' }), false);
  write('dist/service-worker.js', 'const BUILD = 2;');
  assert.equal(isCurrent(), false, 'built by somebody else');
  rmSync(join(root, 'dist'), { recursive: true });
  assert.equal(isCurrent(), false, 'deleted');
});
