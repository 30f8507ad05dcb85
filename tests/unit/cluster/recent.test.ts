import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Recent } from '../../../engine/cluster/journal/recent.ts';

test('knows what was said of the last few, and forgets the rest', () => {
  const recent = new Recent<object, number>();
  const things = Array.from({ length: 40 }, (_, n) => ({ n }));
  for (const [n, thing] of things.entries()) {
    assert.equal(recent.get(thing), undefined);
    recent.set(thing, n);
    const known = things.filter((other) => recent.get(other) !== undefined);
    assert.deepEqual(known, things.slice(Math.max(0, n - 15), n + 1));
    assert.ok(known.every((other) => recent.get(other) === other.n));
  }
});
