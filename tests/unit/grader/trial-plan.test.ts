// Tests which scenarios are run for an exercise that builds on earlier
// exercises.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { playsOf } from '../../../grader/judge/trial-plan.ts';

function exercise(slug: string, ...scenarios: object[]) {
  const whole = scenarios.map((each) => ({ run: '9s', seeds: [1], ...each }));
  return { spec: { slug, scenarios: whole } };
}

test('a later stage is not held to what is an earlier one\'s own', () => {
  const first = exercise('first', { name: 'old' }, { name: 'new', own: true });
  const names = (...exercises: object[]) =>
    playsOf(exercises as never, 'key', {}).map(({ spec }) =>
      spec.scenario.name);
  assert.deepEqual(names(first), ['old', 'new']);
  assert.deepEqual(names(exercise('second', { name: 'more' }), first),
    ['more', 'old']);
});
