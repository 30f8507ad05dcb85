// Tests joining a multi-stage exercise's files into the single file that the
// learner edits.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { joinStages } from '../../../grader/base/join-stages.ts';

const ONE = `// Stage one.

import { keyOf } from '#engine';
import type { v1 } from '#engine';
import type { View } from './contract.ts';

// #region first
/** The first stage's function,
 *  with a long comment. */
export function first(pod: v1.Pod, view: View) {
  return keyOf(pod) + shared(view);
}
// #endregion first

export const shared = (value: unknown) =>
  String(value);
`;

const TWO = `// Stage two.

import { isTerminating } from '#engine';
import { shared } from '../one/solution.ts';

// ---- stage two ----

export function second(pod) {
  return shared(isTerminating(pod));
}

// ---- stage one ----

export * from '../one/solution.ts';
`;

function join(path, files) {
  const all = { 'p/one/solution.ts': ONE, 'p/two/solution.ts': TWO, ...files };
  return joinStages(path, (each) => all[each]);
}

test('a file without earlier stages keeps its text', () => {
  assert.equal(join('p/one/solution.ts'), ONE);
});

test('a correct answer imports the contract as a learner would', () => {
  const path = 'p/one/proofs/right-answers/a.ts';
  assert.equal(
    join(path, { [path]: "import { A } from '../../contract.ts';\n" }),
    "import { A } from './contract.ts';\n");
});

test('an earlier stage replaces the line that re-exports it', () => {
  assert.equal(join('p/two/solution.ts'), `// Stage two.

import { isTerminating, keyOf } from '#engine';
import type { v1 } from '#engine';
import type { View } from './contract.ts';

// ---- stage two ----

export function second(pod) {
  return shared(isTerminating(pod));
}

// ---- stage one ----

/** The first stage's function,
 *  with a long comment. */
export function first(pod: v1.Pod, view: View) {
  return keyOf(pod) + shared(view);
}

export const shared = (value: unknown) =>
  String(value);
`);
});

test('a later declaration replaces an earlier one and its imports', () => {
  const text = join('p/three/solution.ts', {
    'p/three/solution.ts': 'export const first = 3;\n\n'
      + "export * from '../two/solution.ts';\n",
  });
  assert.deepEqual(text.match(/\w+ first\b/g), ['const first']);
  assert.doesNotMatch(text, /keyOf|View|long comment/);
  assert.match(text, /function second/);
});

test('a re-export by name takes precedence over a star', () => {
  const text = join('p/three/solution.ts', {
    'p/three/solution.ts': "export * from '../two/solution.ts';\n\n"
      + "export { first, shared } from './given.ts';\n",
    'p/three/given.ts': '// ---- given ----\n\n'
      + 'export const first = 3;\nexport const shared = 4;\n',
  });
  assert.deepEqual(text.match(/^\/\/ ---- .*|\w+ (first|shared) =.*/gm), [
    '// ---- stage two ----', '// ---- given ----', 'const first = 3;',
    'const shared = 4;',
  ]);
});

test('a joined contract does not import itself', () => {
  const text = join('p/two/contract.ts', {
    'p/one/contract.ts': 'export type A = 1;\n\n'
      + 'export interface Learner {\n  a: A;\n}\n',
    'p/two/contract.ts': "import type { A } from '../one/contract.ts';\n\n"
      + "export * from '../one/contract.ts';\n\n"
      + 'export interface Learner {\n  b: A;\n}\n',
  });
  assert.equal(text,
    'export type A = 1;\n\nexport interface Learner {\n  b: A;\n}\n');
});

test('a renamed import from an earlier stage is an error', () => {
  assert.throws(() => join('p/two/solution.ts', {
    'p/two/solution.ts': TWO.replace('{ shared }', '{ shared as old }'),
  }), /p\/two\/solution.ts: cannot import "shared as old"/);
});

test('stages that include each other are an error', () => {
  assert.throws(() => join('p/two/solution.ts', {
    'p/one/solution.ts': "export * from '../two/solution.ts';\n",
  }), /stages include each other: p\/two\/solution.ts -> p\/one/);
});
