// Tests that every path mentioned in the documentation exists.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { lostPaths } from './doc-paths.ts';
import { assertTidy, file, wholeTree } from './tree.ts';

test('finds paths in documents that lead nowhere', () => {
  const found = lostPaths([
    file('engine/kernel/a.ts', ''), file('docs/b.md', '# B', '[a](c.md#d)'),
    file('README.md', '# A', '`engine/kernel/`, `engine/addons/`',
      '`exercises/NN-part/slug/` and [b](docs/b.md) and [c](https://c.de)'),
  ]);
  assert.deepEqual(found.map(({ path, line }) => `${path}:${line}`),
    ['docs/b.md:2', 'README.md:2']);
  assert.match(found[1]!.message, /^engine\/addons\/ is not there/);
});

test('every path in the documents is there', () => {
  assertTidy(lostPaths(wholeTree()));
});
