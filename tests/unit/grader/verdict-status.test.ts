// Tests that a partly correct answer earns some points but fails overall.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { TextJudge } from '../../../cli/judging/judging.ts';

test('an answer that passes only some checks fails', async (t) => {
  const loaded = await loadExercise('first-loop');
  const judge = new TextJudge(1);
  t.after(() => judge.close());
  const { text } = loaded.nearMisses.get('takes-leaving-for-gone');
  const { status, checks, gates, points, pointsMax }
    = await judge.judge(loaded, text, { seeds: 'public' });
  assert.ok(gates.every((gate) => gate.status !== 'fail'));
  assert.ok(checks.some((check) => check.status === 'pass'));
  assert.ok(points > 0 && points < pointsMax);
  assert.equal(status, 'fail');
});
