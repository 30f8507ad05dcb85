// The entry point of a worker process. It runs the trials (a scenario with a
// seed) that the CLI sends it. Each learner component runs in its own child
// process.

import type { Exercise } from '../../grader/exercise/exercise.ts';
import { LocalTrialHost } from '../../grader/judge/trial-host.ts';
import { serveTrials } from '../../grader/judge/remote-host.ts';
import {
  earlierOf, folderNamed, readExercise, referenceOf,
} from '../course/load-exercise.ts';
import { hop } from '../hop.ts';
import { topOf } from '../course/custom-exercises.ts';
import { ChildSandboxes } from '../sandbox/child-sandbox.ts';

const sandboxes = new ChildSandboxes();
/** Loaded exercises, keyed by the full contents of their files. */
const known = new Map<string, Exercise>();

/** Loads an exercise. Returns the same object while the exercise's files are
 *  unchanged, because that object is the cache key for the reference solution's
 *  runs. */
async function exerciseIn(top: string, folder: string): Promise<Exercise> {
  const read = await readExercise(top, folder);
  const text = JSON.stringify([read.spec, [...read.files]]);
  const exercise = known.get(text) ?? read;
  known.set(text, exercise);
  return exercise;
}

serveTrials({
  post: (message) => process.send!(message),
  listen: (hear) => process.on('message', hear),
}, async ({ exercise: slug, program }) => {
  const folder = folderNamed(slug);
  const top = topOf(folder);
  const exercise = await exerciseIn(top, folder);
  const exercises = [exercise, ...await earlierOf(exercise)];
  const reference = await referenceOf(top, folder);
  return new LocalTrialHost({ program, exercises, reference },
    { sandboxes, hop });
});

// Exit when the CLI is gone. This also ends this process's children.
process.on('disconnect', () => process.exit());
