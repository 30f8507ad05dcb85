// Loads a learner's solution as a component of a scenario. For example, `use
// slot=controllers/keep-one file=first-loop` runs the learner's file for the
// exercise first-loop.

import type { SlotFill } from '@clusterwright/engine';
import { SubmissionError } from '@clusterwright/grader';
import type { Program } from '@clusterwright/grader';
import { placeNamed } from '../course/course.ts';
import type { ChildSandboxes } from '../sandbox/child-sandbox.ts';
import { placeOf, readLearnerFile } from './workplace.ts';

export class LearnerComponents {
  #sandboxes: ChildSandboxes | undefined;

  /** Loads the learner's file for the exercise `slug` into a sandbox. Throws if
   *  the file is missing or cannot run. */
  readonly load = async (slug: string): Promise<SlotFill> => {
    const place = placeNamed(slug);
    const text = readLearnerFile(placeOf(place));
    // Import lazily: these load a compiler, which most scenarios do not need.
    const { loadExercise } = await import('../course/exercises.ts');
    const { submissionOf } = await import('../../grader/judge/judge-file.ts');
    const { ChildSandboxes: Sandboxes }
      = await import('../sandbox/child-sandbox.ts');
    const { exercise, ground } = await loadExercise(place.slug);
    let program: Program;
    try {
      ({ program } = submissionOf(exercise, ground, text));
    } catch (error) {
      if (!(error instanceof SubmissionError)) throw error;
      throw new Error(`${error.message} (${error.where})`, { cause: error });
    }
    this.#sandboxes ??= new Sandboxes();
    const sandbox = await this.#sandboxes.open();
    await sandbox.load(program);
    return { realm: () => sandbox.realm() };
  };

  /** Terminates the sandboxes. */
  close(): void {
    this.#sandboxes?.close();
  }
}
