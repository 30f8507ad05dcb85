// Tests combinations() and deepFreeze(), which are used to build test case
// inputs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { combinations, deepFreeze }
  from '../../../grader/kit/case-transport.ts';

test('all choices of a few values come, the fewest first', () => {
  const lists = [['a', 'b'], ['c'], ['d', 'e']];
  assert.deepEqual([...combinations(lists, 2)].map((each) => each.join('')), [
    '', 'a', 'b', 'c', 'd', 'e',
    'ac', 'ad', 'ae', 'bc', 'bd', 'be', 'cd', 'ce',
  ]);
});

test('what is asked cannot be changed by who is asked', () => {
  const asked = deepFreeze({ spec: { taints: [{ key: 'old' }] } });
  assert.throws(() => asked.spec.taints.push({ key: 'new' }), TypeError);
  assert.throws(() => { asked.spec.taints[0]!.key = 'new'; }, TypeError);
});
