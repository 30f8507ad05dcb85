// Tests that the YAML parser rejects duplicate keys and handles very large
// maps.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseYaml } from '../../../grader/base/yaml.ts';

test('a key that stands twice is refused with its line', () => {
  assert.throws(() => parseYaml('a: 1\nb: {c: 1,\n  c: 2}\n'),
    { message: 'expected YAML (line 3): Map keys must be unique' });
  assert.deepEqual(parseYaml('a: {c: 1}\nb: {c: 1}\n'),
    [{ a: { c: 1 }, b: { c: 1 } }]);
});

test('a map may have very many keys', () => {
  const lines = Array.from({ length: 50_000 }, (_, i) => `k${i}: v`);
  const [map] = parseYaml(lines.join('\n')) as object[];
  assert.equal(Object.keys(map!).length, 50_000);
});
