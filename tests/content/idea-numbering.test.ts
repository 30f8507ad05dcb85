// Checks that the key ideas (<Idea>) in each lesson are numbered consecutively,
// because hints refer to them by number.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { LESSONS } from './lessons.ts';

for (const { slug, body } of LESSONS) {
  test(`${slug} counts its ideas from 1, in order`, () => {
    const numbers = [...body.matchAll(/<Idea n=\{(\d+)\} \/>/g)]
      .map(([, number]) => Number(number));
    assert.ok(numbers.length > 0);
    assert.deepEqual(numbers, numbers.map((_, index) => index + 1));
  });
}
