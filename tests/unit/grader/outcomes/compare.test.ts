// Tests comparing the outcomes of two runs: lasting differences are reported,
// and brief ones are ignored.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compare, valuesAt } from '../../../../grader/outcomes/index.ts';
import type { Outcome } from '../../../../grader/outcomes/index.ts';

/** Builds an outcome for one Pod from [seconds, value] pairs. An undefined
 *  value means that the Pod does not exist. */
function outcome(...versions: [number, object | undefined][]): Outcome {
  const course = versions.map(([at, value]) =>
    ({ at, text: value === undefined ? '' : JSON.stringify(value) }));
  return {
    courses: new Map([['pods default/web', course]]),
    answers: new Map(), endedAt: 60,
  };
}
const pod = (phase: string) => ({ kind: 'Pod', status: { phase } });

test('what is a little later is no difference', () => {
  const quick = outcome([5, pod('Pending')], [10, pod('Running')]);
  const slow = outcome([5, pod('Pending')], [12.9, pod('Running')]);
  assert.deepEqual(compare(quick, slow), []);
});

test('what is much later is one, and says which field and how long', () => {
  const quick = outcome([5, pod('Pending')], [10, pod('Running')]);
  const slow = outcome([5, pod('Pending')], [13, pod('Running')]);
  assert.deepEqual(compare(quick, slow), [{
    name: 'pods default/web', from: 10, to: 13, isAtEnd: false,
    path: ['status', 'phase'],
  }]);
});

test('what differs at the end does so however short it was', () => {
  const [gone, there] = [outcome([5, pod('Running')], [59, undefined]),
    outcome([5, pod('Running')])];
  assert.deepEqual(compare(gone, there), [{
    name: 'pods default/web', from: 59, to: 60, isAtEnd: true, path: [],
  }]);
});

test('what only one run has differs from the beginning', () => {
  const none = { ...outcome(), courses: new Map() };
  const [found] = compare(none, outcome([5, pod('Running')]));
  assert.deepEqual([found?.from, found?.isAtEnd], [5, true]);
});

test('after the end of the shorter run nothing is compared', () => {
  const short = { ...outcome([5, pod('Running')]), endedAt: 20 };
  const long = outcome([5, pod('Running')], [30, undefined]);
  assert.deepEqual(compare(short, long), []);
});

test('values stand side by side, a row for each change', () => {
  const a = outcome([5, pod('Pending')], [10, pod('Running')]);
  const b = outcome([5, pod('Pending')], [20, undefined]);
  const name = 'pods default/web';
  assert.deepEqual(valuesAt({ name, path: ['status', 'phase'] }, a, b), [
    { at: 5, values: ['"Pending"', '"Pending"'] },
    { at: 10, values: ['"Running"', '"Pending"'] },
    { at: 20, values: ['"Running"', undefined] },
  ]);
  assert.deepEqual(valuesAt({ name, path: [] }, a, b), [
    { at: 5, values: ['there', 'there'] },
    { at: 20, values: ['there', undefined] },
  ]);
});
