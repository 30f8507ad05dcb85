// A hostile submission must get a byte-identical verdict, no matter how many
// simulators share the work of grading it. Each simulator has its own sandbox.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, test } from 'node:test';
import { loadExercise } from '../../cli/course/exercises.ts';
import { hop } from '../../cli/hop.ts';
import { TextJudge } from '../../cli/judging/judging.ts';
import { ChildSandboxes } from '../../cli/sandbox/child-sandbox.ts';
import { judgeFile } from '../../grader/judge/judge-file.ts';
import { LocalTrialHost } from '../../grader/judge/trial-host.ts';

const { exercise, ...loaded } = await loadExercise('first-loop');
const pool = (turnMs: number): ChildSandboxes[] => Array.from({ length: 5 },
  () => new ChildSandboxes({ turnMs, loadMs: 60_000 }));
// Only the endless-loop submission gets the short time limit. For the
// memory-bomb submission, it would race with the memory limit, and the verdict
// would depend on the test machine's load.
const [hasty, patient] = [pool(1_000), pool(60_000)];
after(() => {
  for (const each of [...hasty, ...patient]) each.close();
});

async function bytesFrom(
  text: string, engines: number, grounds = patient,
): Promise<string> {
  const { ground, reference } = loaded;
  const [first, ...others] = grounds.slice(0, engines);
  const exercises = [exercise];
  const verdict = await judgeFile(exercise, ground, text, {
    sandboxes: first!, hop, reference, seeds: 'public',
    others: (program) => others.map((sandboxes) => new LocalTrialHost(
      { program, exercises, reference }, { sandboxes, hop },
    )),
  });
  return JSON.stringify(verdict);
}

const HOSTILE = ['endless-loop', 'forges-a-reply', 'memory-bomb'];
const submissions = new Map([
  ['the solution', loaded.solution],
  ['the starter', loaded.starter],
  ...HOSTILE.map((name) => [name, readFileSync(
    new URL(`./${name}/keep-one.ts`, import.meta.url), 'utf8',
  )] as const),
]);

for (const [name, text] of submissions) {
  test(`${name}: one, two and five engines give the same bytes`, async () => {
    const grounds = name === 'endless-loop' ? hasty : patient;
    const one = await bytesFrom(text, 1, grounds);
    assert.equal(await bytesFrom(text, 2, grounds), one);
    assert.equal(await bytesFrom(text, 5, grounds), one);
  });
}

test('an engine in a process of its own gives them, too', async () => {
  const judge = new TextJudge(2);
  try {
    const verdict = await judge.judge({ exercise, ...loaded }, loaded.solution,
      { seeds: 'public' });
    const alone = await bytesFrom(loaded.solution, 1);
    assert.equal(JSON.stringify(verdict), alone);
  } finally {
    judge.close();
  }
});
