// Tests merging two saved progress files, and which earlier versions of a
// learner's code are kept.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { EARLIER_MAX, keptOf }
  from '../../../../grader/progress/file-history.ts';
import {
  mergedExercise, mergedProgress, withText,
} from '../../../../grader/progress/merge.ts';
import { readProgress } from '../../../../grader/progress/schema.ts';
import type {
  ExerciseProgress, Progress, Written,
} from '../../../../grader/progress/schema.ts';
import '../../../harness/fast-check-seed.ts';

function at(minute: number): string {
  return new Date(Date.UTC(2026, 10, 21, 9, minute)).toISOString();
}

/** Draws from only a few strings and timestamps, so that duplicates are
 *  common. */
const written: fc.Arbitrary<Written> = fc.record({
  text: fc.string({ maxLength: 2, unit: fc.constantFrom('a', 'b', 'c') }),
  savedAt: fc.nat({ max: 9 }).map(at),
}, { noNullPrototype: true });
const seen = fc.dictionary(
  fc.constantFrom('creates', 'deletes'), fc.nat({ max: 3 }),
  { noNullPrototype: true },
);
const exercise: fc.Arbitrary<ExerciseProgress> = fc.record({
  now: fc.option(written, { nil: undefined }),
  before: fc.array(written, { maxLength: 8 }),
  best: fc.nat({ max: 20 }),
  hasPassed: fc.boolean(),
  hints: seen,
}).map(({ now, before, best, hasPassed, hints }) => {
  const others = keptOf(before.filter(({ text }) => text !== now?.text));
  return {
    ...now, best, hints,
    ...others.length === 0 ? {} : { earlier: others },
    ...hasPassed ? { hasPassed } : {},
  };
});

function textsOf({ text, earlier = [] }: ExerciseProgress): Set<string> {
  const all = earlier.map((one) => one.text);
  return new Set(text === undefined ? all : [text, ...all]);
}

test('a merge with itself changes nothing', () => {
  fc.assert(fc.property(exercise, (one) => {
    assert.deepEqual(mergedExercise(one, one), one);
  }));
});

test('a second import of the same file changes nothing', () => {
  fc.assert(fc.property(exercise, exercise, (mine, theirs) => {
    const once = mergedExercise(mine, theirs);
    assert.deepEqual(mergedExercise(once, theirs), once);
  }));
});

test('a merge loses no text, and the newest one stands', () => {
  fc.assert(fc.property(exercise, exercise, (mine, theirs) => {
    const merged = mergedExercise(mine, theirs);
    const all = new Set([...textsOf(mine), ...textsOf(theirs)]);
    assert.deepEqual(textsOf(merged), all);
    const times = [mine, theirs].filter(({ text }) => text !== undefined)
      .map(({ savedAt }) => savedAt!);
    assert.equal(merged.savedAt, times.sort().at(-1));
  }));
});

test('who imports whose file makes no difference', () => {
  fc.assert(fc.property(exercise, exercise, (mine, theirs) => {
    assert.deepEqual(
      mergedExercise(mine, theirs), mergedExercise(theirs, mine),
    );
  }));
});

test('a later text takes the place of the present one, which is kept', () => {
  const first = withText({}, { text: 'a', savedAt: at(1) }, false);
  const second = withText(first, { text: 'b', savedAt: at(2) }, true);
  assert.deepEqual(second, {
    text: 'b', savedAt: at(2),
    earlier: [{ text: 'a', savedAt: at(1), isReplaced: true }],
  });
  const back = withText(second, { text: 'a', savedAt: at(3) }, true);
  assert.deepEqual(back.earlier?.map(({ text }) => text), ['b']);
});

test('of many texts the last 30 stay, and the last one of each day', () => {
  const texts = Array.from({ length: 200 }, (_, index): Written => ({
    text: `text ${index}`,
    savedAt: new Date(Date.UTC(2026, 10, 1, 0, index * 30)).toISOString(),
  }));
  const kept = keptOf(texts);
  assert.deepEqual(kept.slice(0, 30), texts.slice(-30).reverse());
  assert.deepEqual(kept.slice(30).map(({ savedAt }) => savedAt.slice(0, 16)),
    ['2026-11-03T23:30', '2026-11-02T23:30', '2026-11-01T23:30']);
});

test('what was replaced as a whole outlasts what was typed on', () => {
  const typed = Array.from({ length: 300 }, (_, index): Written => ({
    text: `typed ${index}`, savedAt: at(index + 2),
  }));
  const replaced = { text: 'mine', savedAt: at(1), isReplaced: true };
  const kept = keptOf([replaced, ...typed]);
  assert.ok(kept.some(({ text }) => text === 'mine'));
  assert.ok(kept.length <= EARLIER_MAX);
});

test('exercises and fields of a newer course are kept', () => {
  const theirs = readProgress(JSON.stringify({
    version: 2, theme: 'dark', exercises: {
      'not-yet-known': { text: 'x', savedAt: at(1), stars: 3 },
    },
  }));
  const mine: Progress = { version: 2, exercises: {} };
  assert.deepEqual(mergedProgress(mine, theirs), theirs);
});

test('a pass on either side wins over a stored failure', () => {
  const [failed, passed] = [{ hasPassed: false }, { hasPassed: true }];
  assert.equal(mergedExercise(failed, passed).hasPassed, true);
  assert.equal(mergedExercise(passed, failed).hasPassed, true);
});
