// Tests recognizing unedited starter code, including that of earlier releases.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { placeNamed } from '../../../../cli/course/course.ts';
import { learnerText } from '../../../../cli/course/exercise-files.ts';
import { isStarter } from '../../../../cli/progress/untouched-starter.ts';

const place = placeNamed('node-taint');
const current = learnerText(place.folder, 'starter.ts');
const released = readFileSync(
  new URL('./released-starter.txt', import.meta.url), 'utf8');

test('the starter of a released version counts as untouched', () => {
  assert.notEqual(released, current);
  assert.ok(isStarter(released, place));
  assert.ok(isStarter(released.replaceAll('\n', ' \r\n'), place));
});

test('the current starter counts until it is edited', () => {
  assert.ok(isStarter(current, place));
  assert.ok(!isStarter(`${current}// mine\n`, place));
  assert.ok(!isStarter(released, placeNamed('node-evict')));
});
