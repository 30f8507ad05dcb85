// Replays transcripts of manifests and commands typical of Kubernetes
// tutorials. The expected output was checked against upstream's source.

import assert from 'node:assert/strict';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { difference, playFile, rewriteFile } from '../harness/golden.ts';

const HERE = import.meta.dirname;

for (const file of globSync('*.txt', { cwd: HERE }).sort()) {
  const path = join(HERE, file);
  const name = file.replace(/\.txt$/, '').replaceAll('-', ' ');
  test(`${name}, as a tutorial tells it`, async () => {
    if (process.env['GOLDEN_REWRITE'] === '1') await rewriteFile(path);
    const { played } = await playFile(path);
    assert.equal(difference(file, played), '');
  });
}
