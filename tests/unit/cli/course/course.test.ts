// Tests how the course's parts and exercises are numbered and looked up.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { test } from 'node:test';
import { placeNamed, places } from '../../../../cli/course/course.ts';

test('parts are counted as they come, without a gap', () => {
  const folders = ['content', 'exercises'].flatMap((top) => readdirSync(top))
    .filter((name) => /^\d\d-/.test(name));
  const parts = [...new Set(folders)].sort();
  for (const { folder, part, slug } of places()) {
    assert.equal(parts[part], folder.split('/')[1], slug);
  }
});

test('an exercise is known by its slug, its number and its folder', () => {
  const { slug, number } = placeNamed('node-heartbeat');
  assert.equal(placeNamed(number).slug, slug);
  assert.equal(placeNamed('4.1').slug, slug);
  assert.throws(() => placeNamed('9.9'), /found "9.9"/);
});
