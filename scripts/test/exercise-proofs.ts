// Runs one exercise's proofs, the self-tests that show that it grades
// correctly. The quick proofs, of the starter code and the solution, always
// run. The expensive ones run only if the hash of the exercise's inputs has
// changed.
import {
  expensiveProofCount, expensiveProofs, quickProofs,
} from '../../cli/check/exercise-self-tests.ts';
import type { ProofTools } from '../../cli/check/exercise-self-tests.ts';
import type { Proof } from '../../cli/check/proof.ts';
import type { Extent } from '../../cli/check/runs.ts';
import { folderNamed } from '../../cli/course/load-exercise.ts';
import type { LoadedExercise } from '../../cli/course/exercises.ts';
import { GRADING } from './course.ts';
import { filesAt, References } from './files.ts';
import { digestOf, Keyed, UNCHANGED } from './keys.ts';
import type { Keys } from './keys.ts';
import type { Result } from './results.ts';

/** Inputs that are hashed for every exercise. The engine is not listed, because
 *  the hash also covers the verdicts of the starter code and the solution.
 *  Those verdicts contain a digest of all their simulated runs, so they change
 *  when the engine's behavior does. */
const SHARED_INPUTS = [
  ...GRADING, 'recordings/milestones', 'package-lock.json',
];

export function exerciseInputs({ folder, exercise }: LoadedExercise): string[] {
  const earlier = exercise.spec.earlier.map((slug) => folderNamed(slug));
  const own = [folder, ...earlier].flatMap((each) => filesAt(each));
  const imported = new References()
    .closure(own, (path) => path.startsWith('exercises/'));
  return [folder, ...earlier, ...imported, ...SHARED_INPUTS];
}

/** Collects what a generator yields, and passes on what it returns. */
async function drain<T>(
  generator: AsyncGenerator<Proof, T, void>, into: Proof[],
): Promise<T> {
  for (;;) {
    const step = await generator.next();
    if (step.done) return step.value;
    into.push(step.value);
  }
}

function resultOf({ folder }: LoadedExercise, proofs: Proof[]): Result {
  const failures = proofs.filter(({ holds }) => !holds)
    .map(({ name, says, advice = '' }) =>
      ({ place: folder, name, error: `${says}\n${advice}` }));
  const failed = failures.length;
  return { passed: proofs.length - failed, failed, skipped: 0, failures };
}

export async function proveExercise(
  loaded: LoadedExercise, tools: ProofTools, extent: Extent, known: Keys,
): Promise<Result> {
  const inputs = new Keyed(loaded.folder, exerciseInputs(loaded));
  const proofs: Proof[] = [];
  const verdicts = await drain(quickProofs(loaded, tools), proofs);
  const key = digestOf(inputs.key, JSON.stringify(verdicts));
  const isBroken = proofs.some(({ holds }) => !holds);
  if (isBroken || known[inputs.name] === key) {
    const reason = isBroken ? 'a quicker proof failed' : UNCHANGED;
    return {
      ...resultOf(loaded, proofs),
      skipped: expensiveProofCount(loaded),
      skips: [{ name: loaded.slug, reason: `expensive proofs, ${reason}` }],
    };
  }
  const scope = { extent, seed: 1, leftOut: [] };
  await drain(expensiveProofs(loaded, tools, scope), proofs);
  const result = resultOf(loaded, proofs);
  const isEarned = inputs.keyAfter(result.failed === 0) !== null;
  return { ...result, keys: { [inputs.name]: isEarned ? key : null } };
}
