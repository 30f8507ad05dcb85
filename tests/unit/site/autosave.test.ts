// Tests the timestamp and text comparison functions behind the editor's
// autosave.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { removedFrom } from '../../../site/workbench/saved-text.ts';
import { timeAfter, whenText } from '../../../site/workbench/timestamps.ts';
import '../../harness/fast-check-seed.ts';

test('a time has its date unless it is today', () => {
  const now = new Date(2026, 11, 20, 18, 0);
  const text = (...parts: [number, number, number, number, number]) => (
    whenText(new Date(...parts).toISOString(), now)
  );
  assert.equal(text(2026, 11, 20, 13, 45), '13:45');
  assert.equal(text(2026, 11, 3, 13, 45), '3 December, 13:45');
  assert.equal(text(2025, 10, 9, 7, 5), '9 November 2025, 07:05');
  assert.equal(whenText('some day', now), '');
});

test('what is typed on a text is newer than it, whatever a clock says', () => {
  const ahead = '2999-01-01T00:00:00.000Z';
  assert.equal(timeAfter(ahead), '2999-01-01T00:00:00.001Z');
  assert.ok(timeAfter('2020-01-01T00:00:00.000Z') > '2026');
  assert.ok(timeAfter(undefined) > '2026');
  assert.ok(timeAfter('no time') > '2026');
});

test('what is gone from a text is counted, what was added is not', () => {
  assert.equal(removedFrom('one two three', 'one three'), 'two '.length);
  assert.equal(removedFrom('one three', 'one two three'), 0);
  assert.equal(removedFrom('aaaa', 'aa'), 2);
  assert.equal(removedFrom('mine', ''), 4);
  fc.assert(fc.property(fc.string(), fc.string(), (before, after) => {
    const removed = removedFrom(before, after);
    assert.ok(removed >= before.length - after.length);
    assert.ok(removed >= 0 && removed <= before.length);
  }));
});
