// Hints refer to numbered key ideas in lessons. Checks that the CLI can find
// each of those ideas.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { places } from '../../../../cli/course/course.ts';
import { readingsIn } from '../../../../cli/course/lesson-links.ts';
import { hintsOf } from '../../../../grader/index.ts';

test('each idea that a hint names has its line in a lesson', () => {
  const hints = places().flatMap(({ spec }) =>
    Object.values(hintsOf(spec)).flat());
  for (const hint of hints) {
    const named = [...hint.matchAll(/\blesson\s+\S+\s+ideas?\s+(\d+)/g)];
    const found = readingsIn(hint).map(({ file, line }) =>
      readFileSync(file, 'utf8').split('\n')[line - 1]!);
    assert.equal(found.length, named.length, hint);
    for (const [i, [, number]] of named.entries()) {
      assert.ok(found[i]!.includes(`<Idea n={${number}} />`), hint);
    }
  }
});

test('an idea that the course lacks is left out', () => {
  const text = 'lesson ferries, idea 1; lesson rollouts, idea 99; lesson '
    + 'rollouts, ideas 2 and 3';
  assert.deepEqual(readingsIn(text).map(({ ideas, page }) => [ideas, page]),
    [['ideas 2 and 3', 'course/rollouts/#idea-2']]);
});
