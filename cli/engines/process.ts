// What runs in an engine process of the runner: it plays trials that the
// runner gives it, each learner's component in a child of its own.

import type { Exercise } from '../../grader/exercise/exercise.ts';
import { LocalTrialHost } from '../../grader/judge/trial-host.ts';
import { serveTrials } from '../../grader/judge/remote-host.ts';
import {
  earlierOf, folderNamed, readExercise, referenceOf,
} from '../course/exercise-parts.ts';
import { hop } from '../hop.ts';
import { topOf } from '../course/own-exercises.ts';
import { ChildSandboxes } from '../sandbox/child-sandbox.ts';

const sandboxes = new ChildSandboxes();
/** Exercises that were read, by the whole text of their files. */
const known = new Map<string, Exercise>();

/** Reads an exercise. It is the same object as before unless somebody has
 *  changed the files, because the runs of our solution are kept by it. */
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

// The runner is gone, and with this process go its children.
process.on('disconnect', () => process.exit());
