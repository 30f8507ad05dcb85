// Loads a learner's solution into a sandbox, so that it can replace one of the
// cluster's built-in components.

import type { RealmEnd, SlotFill } from '@clusterwright/engine';
import { SubmissionError } from '@clusterwright/grader';
import { submissionOf } from '../../grader/judge/judge-file.ts';
import { faultText } from '../attach/wall-host.ts';
import { placeNamed } from '../course/course.ts';
import { loadExercise } from '../course/exercises.ts';
import { placeOf, readLearnerFile } from '../progress/workplace.ts';
import { ChildSandboxes } from '../sandbox/child-sandbox.ts';
import { UsageError } from '../terminal/arguments.ts';

export interface LearnerComponent {
  readonly slot: string;
  readonly file: string;
  readonly fill: SlotFill;
  /** Terminates the sandbox's processes. */
  close(): void;
}

/** Rejects with a UsageError if the file is missing or fails to load. */
export async function loadLearner(
  name: string,
  given: string | undefined,
): Promise<LearnerComponent> {
  const place = placeNamed(name);
  const file = given ?? placeOf(place);
  const text = readLearnerFile(file);
  const { exercise, ground } = await loadExercise(place.slug);
  const sandboxes = new ChildSandboxes(undefined, { ownGroup: true });
  const sandbox = await sandboxes.open();
  const close = (): void => {
    sandbox.close();
    sandboxes.close();
  };
  try {
    await sandbox.load(submissionOf(exercise, ground, text).program);
  } catch (error) {
    close();
    if (!(error instanceof SubmissionError)) throw error;
    const line = /:\d+$/.exec(error.where ?? '')?.[0] ?? '';
    throw new UsageError(`${file}${line}: ${error.message}`);
  }
  const fill = { realm: () => contained(sandbox.realm()) };
  return { slot: place.spec.slot, file, fill, close };
}

/** Wraps the sandbox that runs the learner's code, so that a sandbox error
 *  fails only the learner's component and not the whole cluster. */
function contained(realm: RealmEnd): RealmEnd {
  return {
    async turn(turn) {
      try {
        return await realm.turn(turn);
      } catch (fault) {
        const error = { message: faultText(fault) };
        return [{ kind: 'failed', name: 'your file', error }];
      }
    },
    kill: () => realm.kill(),
  };
}
