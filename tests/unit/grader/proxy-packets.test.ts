// Plays wrong answers to proxy-rules in its clusters, without the questions:
// connections alone show each mistake, and name its check.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ownComponent } from '../../../cli/check/own-component.ts';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { hop } from '../../../cli/hop.ts';
import { playTrial } from '../../../grader/judge/trial.ts';

const SHOWN = [
  ['equal-chances', 'closing-time'], ['divides-by-zero', 'closing-time'],
  ['ignores-conditions', 'closing-time'], ['skips-the-empty', 'closing-time'],
  ['drops-the-terminating', 'closing-time'], ['first-port', 'two-harbours'],
  ['any-namespace', 'two-harbours'], ['refuses-for-others', 'two-harbours'],
] as const;

const { exercise, folder, nearMisses } = await loadExercise('proxy-rules');

for (const [name, where] of SHOWN) {
  test(`${where} shows ${name}`, async () => {
    const { text, check } = nearMisses.get(name)!;
    const scenario = exercise.spec.scenarios.find((each) =>
      each.name === where)!;
    const { run } = await playTrial(exercise,
      { scenario, seed: '1', ordering: [] },
      { slot: await ownComponent(folder, text), hop });
    const failed = exercise.spec.checks.find(({ id }) =>
      !exercise.checks.get(id)!.run(run).holds);
    assert.equal(failed?.id, check);
  });
}
