// Tests the one-sentence descriptions of the clusters that exercises use.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { places } from '../../../cli/course/course.ts';
import { fixtureText } from '../../../site/build/fixture-description.ts';

test('a cluster is told in a sentence, and its date in another', () => {
  const solo = fixtureText('solo');
  assert.match(solo, /^A cluster of one node with \d+ CPUs and \d+Gi\.$/);
  assert.equal(fixtureText('solo epoch=2026-12-01T00:00:00Z'),
    `${solo} There it is 2026-12-01.`);
  assert.throws(() => fixtureText('nowhere'), /there is no fixture "nowhere"/);
});

test('the page can tell of each cluster that an exercise uses', () => {
  const fixtures = places().flatMap(({ spec }) =>
    spec.scenarios.map(({ fixture }) => fixture));
  assert.ok(fixtures.length > 20);
  for (const fixture of fixtures) assert.match(fixtureText(fixture), /^A /);
});
