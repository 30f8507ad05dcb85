// An exercise with all that belongs to it: what the judge needs, our solution,
// the near-misses, and the ground that a submission's program stands on.

import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Component } from '@clusterwright/engine';
import type { Exercise } from '../../grader/exercise/exercise.ts';
import { groundOf } from '../../grader/sandbox/index.ts';
import type { Ground } from '../../grader/sandbox/index.ts';
import { folderNamed, readExercise, referenceOf } from './exercise-parts.ts';
import { namesIn, readText, readTextIfThere, ROOT } from './files.ts';
import { readNearMisses, readVariants } from './near-misses.ts';
import type { NearMiss } from './near-misses.ts';
import { topOf } from './own-exercises.ts';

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

const MISSES = 'near-misses.txt';
const EQUAL = 'equal-mutants.txt';

/** By its slug. Throws a sentence if there is none, or it is not whole. */
export async function loadExercise(
  slug: string,
  top?: string,
): Promise<LoadedExercise> {
  const folder = folderNamed(slug, top);
  const root = top ?? topOf(folder);
  const exercise = await readExercise(root, folder);
  const textOf = (name: string): string => readText(root, folder, name);
  const solution = textOf('solution.ts');
  const misses = readTextIfThere(root, folder, MISSES) ?? '';
  return {
    folder, slug, exercise,
    reference: await referenceOf(root, folder),
    starter: textOf('starter.ts'),
    solution,
    contract: textOf('contract.ts'),
    nearMisses: readNearMisses(misses, solution, `${folder}/${MISSES}`),
    equalMutants: equalMutantsIn(root, folder, solution),
    rightAnswers: rightAnswersIn(join(root, folder, 'right-answers')),
    ground: groundOf(folder, (path) => readSource(root, path)),
  };
}

/** An exercise may live elsewhere; the engine is always ours. */
function readSource(root: string, path: string): string {
  const top = path.startsWith('exercises/') ? root : ROOT;
  return readFileSync(join(top, path), 'utf8');
}

function equalMutantsIn(root: string, folder: string, solution: string) {
  const text = readTextIfThere(root, folder, EQUAL) ?? '';
  const all = readVariants(text, solution, `${folder}/${EQUAL}`);
  return new Map([...all.values()].map(({ name, text: it }) => [name, it]));
}

/** As if each were the learner's file, which stands beside the contract. */
function rightAnswersIn(folder: string): Map<string, string> {
  const names = namesIn(folder).filter((name) => name.endsWith('.ts'));
  return new Map(names.map((name) => [
    basename(name, '.ts'),
    readText(folder, name).replaceAll("'../contract.ts'", "'./contract.ts'"),
  ]));
}
