// Tests that a teacher can copy any exercise: the copy must load from another
// folder, under another name, and without the earlier exercises that it builds
// on.
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { after, test } from 'node:test';
import { exerciseFolders } from '../../../../cli/course/load-exercise.ts';
import { loadExercise } from '../../../../cli/course/exercises.ts';
import { ROOT } from '../../../../cli/course/files.ts';

const top = mkdtempSync(join(tmpdir(), 'clusterwright-copies-'));
after(() => rmSync(top, { recursive: true, force: true }));

for (const folder of exerciseFolders(ROOT)) {
  const slug = basename(folder);
  test(`a copy of ${slug} loads in a teacher's folder`, async () => {
    cpSync(join(ROOT, folder), join(top, 'exercises/90-own', `my-${slug}`),
      { recursive: true });
    const summaryOf = (loaded) => [
      loaded.starter, loaded.solution, loaded.contract, loaded.rightAnswers,
      loaded.nearMisses, [...loaded.exercise.checks.keys()],
      loaded.ground.values,
    ];
    assert.deepEqual(summaryOf(await loadExercise(`my-${slug}`, top)),
      summaryOf(await loadExercise(slug, ROOT)));
  });
}
