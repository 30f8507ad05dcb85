// Tests that package.json declares exactly the packages that the published code
// imports.

import { test } from 'node:test';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { NODE_PACKAGES } from '../../cli/pinned-node.mjs';
import { dependencyFaults } from './dependencies.ts';
import { assertTidy, file, ROOT, wholeTree } from './tree.ts';

const manifest = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));

test('finds a package that is not declared, and one that is not used', () => {
  const found = dependencyFaults([
    file('engine/a.ts', "import { x } from 'yaml';", "import 'node:fs';"),
    file('grader/b.ts', "import { z } from 'zod/mini';", "import './c.ts';"),
    file('site/c.ts', "import { y } from 'astro';"),
  ], { dependencies: { yaml: '1.0.0', diff: '1.0.0' } });
  assert.deepEqual(found.map(({ path, line }) => [path, line]),
    [['grader/b.ts', 1], ['package.json', undefined]]);
});

test('the package declares what it imports', () => {
  assertTidy(dependencyFaults(wholeTree(), manifest));
});

test('each platform\'s Node is an optional dependency', () => {
  assert.deepEqual(Object.values(NODE_PACKAGES).sort(),
    Object.keys(manifest.optionalDependencies).sort());
});
