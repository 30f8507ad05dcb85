// All exercises use the same file names, which docs/writing-exercises.md lists.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { wholeTree } from './tree.ts';

const ALLOWED = [
  /^(exercise|worlds)\.yaml$/,
  /^(contract|starter|solution|given|cases|messages)\.ts$/,
  /^(harness|checks|journal|inputs|driver|model)(\/[a-z-]+)?\.ts$/,
  /^scenarios\/[^/]+$/,
  /^proofs\/(near-misses|equal-mutants)\.txt$/,
  /^proofs\/(scenario-generator|user-actions|right-answers\/[^/]+)\.ts$/,
];

test('exercises use only the documented file names', () => {
  const others = wholeTree().map(({ path }) => path).filter((path) => {
    const [, name] = /^exercises\/\d\d-[^/]+\/[^/]+\/(.+)$/.exec(path) ?? [];
    return name !== undefined && !ALLOWED.some((each) => each.test(name));
  });
  assert.deepEqual(others, []);
});
