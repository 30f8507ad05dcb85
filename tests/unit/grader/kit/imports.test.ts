// Tests how imports from '#kit', the exercise authors' toolkit, are resolved
// and bundled for the sandbox.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as kit from '#kit';
import { readSource } from '../../../../cli/course/exercise-files.ts';
import { ROOT } from '../../../../cli/course/files.ts';
import { compileGround } from '../../../../grader/sandbox/index.ts';
import { withKitResolved } from '../../../../grader/sandbox/kit-imports.ts';

const read = (path) => readSource(ROOT, path);

function modulesOf(harness) {
  const own = { 'a/harness.ts': harness, 'a/contract.ts': '' };
  return Object.keys(
    compileGround('a', (path) => own[path] ?? read(path)).templates);
}

test('a sandbox gets only the parts of the kit that it imports', () => {
  const has = (names) => modulesOf(`import { ${names} } from '#kit';`)
    .includes('engine/seams.ts');
  assert.equal(has('cases, type KubeletHooks, seconds as s'), false);
  assert.equal(has('cases, kubeletWith'), true);
});

test('every value of the kit resolves to its definition', async () => {
  for (const [name, value] of Object.entries(kit)) {
    const [, original, path] = /\{ (\w+) as .* from '(.*)'/.exec(
      withKitResolved('a.ts', `import { ${name} } from "#kit"`, read));
    assert.equal((await import(`../../../../${path}`))[original], value, name);
  }
});

test('every value of the kit can be loaded in a sandbox', () => {
  const names = Object.keys(kit).join(', ');
  assert.ok(modulesOf(`import { ${names} } from '#kit';`)
    .includes('grader/kit/cases.ts'));
});
