// Tests the side-by-side view of the learner's run and the reference run,
// including its terminal output. A learner sees this view after passing an
// exercise.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadExercise } from '../../../cli/course/exercises.ts';
import { hop } from '../../../cli/hop.ts';
import { sideBySideLines, sideBySideOf }
  from '../../../cli/judging/side-by-side.ts';
import type { Component } from '../../../engine/index.ts';
import { readExerciseSpec } from '../../../grader/index.ts';
import { playSideBySide } from '../../../grader/judge/side-by-side.ts';

const LOOK = { width: 100, ink: (_: string, text: string) => text };

/** Runs the first-loop exercise side by side with its solution. The solution is
 *  the reference because the engine has no built-in equivalent. */
async function besideSolution(yours: (solution: Component) => Component) {
  const { exercise, reference } = await loadExercise('first-loop');
  const { spec } = exercise;
  const scenario = {
    ...spec.scenarios[0]!, name: 'shown', run: '20s',
    steps: ['at 0s kubectl create namespace ferry'],
  };
  return playSideBySide({
    ...exercise,
    spec: { ...spec, scenarios: [scenario], side_by_side: 'shown' },
  }, { yours: yours(reference), solution: reference, hop });
}

function late(ms: number): (solution: Component) => Component {
  return (solution) => (ctx) => void ctx.clock.after(ms, () => solution(ctx));
}

test('a right store takes the steps of the engine\'s', async () => {
  const loaded = await loadExercise('mvcc-store');
  const both = await sideBySideOf(loaded, loaded.solution);
  assert.match(both.sentence, new RegExp('^Yours and the engine\'s take the '
    + 'same \\d\\d+ steps, and users have the same cluster\\.$'));
  assert.ok(both.isSameToUsers);
  const short = sideBySideLines(both, 'focus', LOOK);
  assert.match(short.join('\n'), /yours +the engine's\n[^]* crash etcd/);
  assert.equal(sideBySideLines(both, 'all', LOOK).length - short.length,
    both.steps.length - 12);
});

test('a run that is a second late differs, but not to users', async () => {
  const { sentence, isSameToUsers } = await besideSolution(late(1_000));
  assert.match(sentence, new RegExp('^The runs part at 0[.\\d]*s, where our '
    + 'solution has ".*pod/ferry/web.*", which yours has at 1[.\\d]*s; '
    + '\\d+ of \\d+ steps differ, but users have the same cluster\\.$'));
  assert.ok(isSameToUsers);
});

test('a part that does nothing leaves users another cluster', async () => {
  const both = await besideSolution(() => () => {});
  assert.match(both.sentence,
    /only our solution has .*, and users first see a difference at 0/);
  assert.ok(!both.isSameToUsers);
  assert.ok(both.steps.slice(...both.focus).some(({ isEqual }) => !isEqual));
});

test('a run that ends early says why', async () => {
  const { sentence, isSameToUsers } = await besideSolution(() => (ctx) => {
    const again = (): void => void ctx.clock.after(0, again);
    again();
  });
  assert.match(sentence, /^Your run ends early, at 0s: .*does not advance/);
  assert.ok(!isSameToUsers);
});

test('the key has to name a scenario of the exercise', async () => {
  const { exercise: { spec } } = await loadExercise('mvcc-store');
  assert.throws(() => readExerciseSpec({ ...spec, side_by_side: 'no' }, 'here'),
    /side_by_side: there is no scenario "no"/);
});
