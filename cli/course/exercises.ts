// An exercise with all that belongs to it: what the judge needs, our solution,
// the near-misses, and the ground that a submission's program stands on.

import { basename } from 'node:path';
import type { Component } from '@clusterwright/engine';
import type { Exercise } from '../../grader/exercise/exercise.ts';
import { groundOf } from '../../grader/sandbox/index.ts';
import type { Ground } from '../../grader/sandbox/index.ts';
import { learnerText, proofFile, readSource } from './exercise-files.ts';
import { folderNamed, readExercise, referenceOf } from './load-exercise.ts';
import { namesIn, readTextIfThere } from './files.ts';
import { readNearMisses, readVariants } from './near-misses.ts';
import type { NearMiss } from './near-misses.ts';
import { topOf } from './custom-exercises.ts';

export interface LoadedExercise {
  /** From the project's top: 'exercises/01-state/first-loop'. */
  readonly folder: string;
  readonly slug: string;
  readonly exercise: Exercise;
  /** Our solution under the exercise's harness, for this process. */
  readonly reference: Component;
  readonly starter: string;
  readonly solution: string;
  readonly contract: string;
  /** By name, in the file's order. */
  readonly nearMisses: ReadonlyMap<string, NearMiss>;
  /** Changes of the solution that nobody could tell from it, by name. */
  readonly equalMutants: ReadonlyMap<string, string>;
  /** Other ways to solve it, by name; each has to pass. */
  readonly rightAnswers: ReadonlyMap<string, string>;
  /** What a program of it stands on; for judgeFile. */
  readonly ground: Ground;
}

/** By its slug. Throws a sentence if there is none, or it is not whole. */
export async function loadExercise(
  slug: string,
  top?: string,
): Promise<LoadedExercise> {
  const folder = folderNamed(slug, top);
  const root = top ?? topOf(folder);
  const exercise = await readExercise(root, folder);
  const textOf = (name: string): string => learnerText(folder, name, root);
  const solution = textOf('solution.ts');
  const misses = `${folder}/${proofFile(folder, 'near-misses.txt', root)}`;
  // Proofs are read on first use. They edit the solution, so they may not match
  // while an author is changing it, and that must not stop the grading.
  const nearMisses = once(() =>
    readNearMisses(readTextIfThere(root, misses) ?? '', solution, misses));
  const equalMutants = once(() => equalMutantsIn(root, folder, solution));
  const rightAnswers = once(() => rightAnswersIn(root, folder));
  return {
    folder, slug, exercise,
    reference: await referenceOf(root, folder),
    starter: textOf('starter.ts'),
    solution,
    contract: textOf('contract.ts'),
    get nearMisses() { return nearMisses(); },
    get equalMutants() { return equalMutants(); },
    get rightAnswers() { return rightAnswers(); },
    ground: groundOf(folder, (path) => readSource(root, path)),
  };
}

/** Like `loadExercise`, but also throws if a file in proofs/ is invalid. */
export async function loadWithProofs(slug: string): Promise<LoadedExercise> {
  return { ...await loadExercise(slug) };
}

function once<T extends object>(compute: () => T): () => T {
  let value: T | undefined;
  return () => value ??= compute();
}

function equalMutantsIn(
  root: string, folder: string, solution: string,
): Map<string, string> {
  const path = `${folder}/${proofFile(folder, 'equal-mutants.txt', root)}`;
  const all = readVariants(readTextIfThere(root, path) ?? '', solution, path);
  return new Map([...all.values()].map(({ name, text }) => [name, text]));
}

function rightAnswersIn(root: string, folder: string): Map<string, string> {
  const answers = proofFile(folder, 'right-answers', root);
  return new Map(namesIn(root, folder, answers)
    .filter((name) => name.endsWith('.ts'))
    .map((name) => [
      basename(name, '.ts'), learnerText(folder, `${answers}/${name}`, root),
    ]));
}
