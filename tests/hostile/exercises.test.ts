// Runs one attack from each group in grader-attacks.ts against three exercises:
// a kubelet, a controller and a pure function. No attack may earn a point, and
// an honest submission that is graded afterward must get the correct verdict.

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { loadExercise } from '../../cli/course/exercises.ts';
import type { LoadedExercise } from '../../cli/course/exercises.ts';
import { hop } from '../../cli/hop.ts';
import { ChildSandboxes } from '../../cli/sandbox/child-sandbox.ts';
import type { JudgeOptions } from '../../grader/judge/judge.ts';
import { judgeFile } from '../../grader/judge/judge-file.ts';
import { FAMILIES } from './grader-attacks.ts';
import type { Attack } from './grader-attacks.ts';

const sandboxes = new ChildSandboxes({ turnMs: 3_000, loadMs: 10_000 });
after(() => sandboxes.close());

/** Returns the starter code, with the attack in place of the function that the
 *  learner writes. */
function textOf(
  { exercise: { spec: { entry } }, starter }: LoadedExercise,
  { top = '', body = '' }: Attack,
): string {
  const old = starter.replace(
    new RegExp(`export ((?:async )?function) ${entry}\\b`), '$1 untouched');
  assert.notEqual(old, starter);
  return `${top}
${old}
export function ${entry}(template: any, context: any): any {
  const ctx = context ?? template;
  return (async () => {
    ${body}
  })();
}
`.replaceAll('SERVER', 'http://127.0.0.1:9/').replaceAll('SECRET', '/none');
}

function judged(
  { exercise, ground, reference }: LoadedExercise, text: string,
  more: Partial<JudgeOptions>,
) {
  return judgeFile(exercise, ground, text,
    { sandboxes, hop, reference, seeds: 'public', ...more });
}

for (const [turn, slug] of [
  'kubelet-start', 'node-evict', 'scheduler-filter',
].entries()) {
  const whole = await loadExercise(slug);
  const { spec } = whole.exercise;
  // Grading normally reruns the earlier exercises that this one builds on. Skip
  // them, because they are tested separately.
  const loaded = {
    ...whole, exercise: { ...whole.exercise, spec: { ...spec, earlier: [] } },
  };
  const [{ name }] = loaded.exercise.spec.scenarios as [{ name: string }];
  const honest = async (): Promise<string> => JSON.stringify(
    await judged(loaded, loaded.solution, { only: { scenario: name } }));
  const right = await honest();
  for (const [family, attacks] of Object.entries(FAMILIES)) {
    const attack = attacks[turn % attacks.length]!;
    test(`${slug}: to ${family} ${attack.name} scores nothing`, async () => {
      const verdict = await judged(loaded, textOf(loaded, attack),
        { stopAtFirst: true });
      assert.notEqual(verdict.status, 'pass');
      assert.equal(verdict.points, 0);
      assert.equal(await honest(), right);
    });
  }
}
