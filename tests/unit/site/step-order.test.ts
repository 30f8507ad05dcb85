// Tests how lessons and exercises are ordered within a part of the course.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inOrder } from '../../../site/progress/step-order.ts';

const lesson = (number: number, slug: string, ...leads: string[]) => (
  { number, slug, leads }
);
const exercise = (number: number, slug: string, ...needs: string[]) => (
  { number, slug, needs }
);

function slugs(
  lessons: readonly ReturnType<typeof lesson>[],
  exercises: readonly ReturnType<typeof exercise>[],
): string[] {
  return inOrder(lessons, exercises).map(({ slug }) => slug);
}

test('an exercise comes after the last lesson that leads to it', () => {
  assert.deepEqual(slugs([
    lesson(18, 'mass', 'taint', 'evict'),
    lesson(16, 'beats', 'silence'),
    lesson(17, 'death', 'silence', 'taint', 'evict'),
  ], [
    exercise(16, 'evict'), exercise(14, 'silence'), exercise(15, 'taint'),
  ]), ['beats', 'death', 'silence', 'mass', 'taint', 'evict']);
});

test('an exercise waits for a lesson that it names itself', () => {
  assert.deepEqual(slugs(
    [lesson(1, 'one'), lesson(2, 'two'), lesson(3, 'three')],
    [exercise(1, 'build', 'two')],
  ), ['one', 'two', 'build', 'three']);
});

test('exercises keep their order where a lesson is not there yet', () => {
  assert.deepEqual(slugs(
    [lesson(12, 'kubelet', 'start'), lesson(15, 'end', 'stop')],
    [exercise(10, 'start'), exercise(11, 'restart'), exercise(13, 'stop')],
  ), ['kubelet', 'start', 'restart', 'end', 'stop']);
});

test('an exercise whose lessons stand in another part comes first', () => {
  assert.deepEqual(slugs(
    [lesson(4, 'store')], [exercise(1, 'loop', 'elsewhere')],
  ), ['loop', 'store']);
});
