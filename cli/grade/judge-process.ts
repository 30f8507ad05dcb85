// A worker process that grades one submission at a time. If a submission
// crashes the worker, the pool starts a new one, and no other submission is
// affected.

import { loadExercise } from '../course/exercises.ts';
import { TextJudge } from '../judging/judging.ts';
import type { Answer, Task } from './worker-pool.ts';

const judge = new TextJudge(Number(process.argv[2]));

process.on('message', ({ exercise, text, key }: Task) => {
  loadExercise(exercise)
    .then((loaded) => judge.judge(loaded, text,
      key === undefined ? {} : { key }))
    .then((verdict) => answer({ verdict }), (error: unknown) =>
      answer({ trouble: error instanceof Error
        ? error.message : String(error) }));
});

function answer(said: Answer): void {
  process.send!(said);
}

// Exit when the CLI is gone. This also ends this process's children.
process.on('disconnect', () => process.exit());
