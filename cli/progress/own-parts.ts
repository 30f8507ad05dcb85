// What a learner has written, in the slot that a scenario names: `use
// slot=controllers/keep-one file=first-loop` means the file of that exercise.

import type { SlotFill } from '@clusterwright/engine';
import { SubmissionError } from '@clusterwright/grader';
import type { Program } from '@clusterwright/grader';
import { placeNamed } from '../course/course.ts';
import type { ChildSandboxes } from '../sandbox/child-sandbox.ts';
import { placeOf, readLearnerFile } from './workplace.ts';

export class OwnParts {
  #sandboxes: ChildSandboxes | undefined;

  /** Throws a sentence if there is no such file, or it cannot run. */
  readonly load = async (slug: string): Promise<SlotFill> => {
    const place = placeNamed(slug);
    const text = readLearnerFile(placeOf(place));
    // A compiler comes with these, and most scenarios need none.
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

  /** Ends what runs in sandboxes. */
  close(): void {
    this.#sandboxes?.close();
  }
}
