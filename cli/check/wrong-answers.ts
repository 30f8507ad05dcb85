// Loads correct and wrong answers to an exercise, so that `clusterwright check
// --outcomes` can find the scenarios that tell them apart. The wrong ones come
// from near-misses.txt, the folder passed to --wrong, and a sample of mutations
// of the solution.

import fc from 'fast-check';
import type { Component } from '@clusterwright/engine';
import type { LoadedExercise } from '../course/exercises.ts';
import { withoutEndless } from './loop-guard.ts';
import { answersIn } from './answer-folder.ts';
import { mutantsOf } from './mutants.ts';
import { ownComponent } from './load-unsandboxed.ts';

export interface Answer {
  readonly name: string;
  readonly component: Component;
}

export interface Answers {
  readonly right: readonly Answer[];
  readonly wrong: readonly Answer[];
}

const MUTANTS = 16;

/** Loads the exercise's correct and wrong answers, plus any in `folder`. */
export async function answersOf(
  loaded: LoadedExercise, seed: number, folder: string | undefined,
): Promise<Answers> {
  const further = answersIn(folder);
  const equal = new Set(loaded.equalMutants.values());
  const mutants = (await mutantsOf(loaded.solution))
    .filter(({ text }) => !equal.has(text));
  const count = Math.min(MUTANTS, mutants.length);
  const [sample = []] = fc.sample(fc.shuffledSubarray(mutants,
    { minLength: count, maxLength: count }), { seed, numRuns: 1 });
  const load = (texts: readonly (readonly [string, string])[]) =>
    Promise.all(texts.map(async ([name, text]): Promise<Answer> =>
      ({ name, component: await ownComponent(loaded.folder, text) })));
  return {
    right: await load([...loaded.rightAnswers, ...further.right]),
    wrong: await load([
      ...[...loaded.nearMisses.values()].map(({ name, text }) =>
        [name, text] as const),
      ...further.wrong,
      ...sample.map(({ kind, line, text }) =>
        [`line ${line}, ${kind}`, withoutEndless(text)] as const),
    ]),
  };
}
