// Finds exercises and loads the files needed for grading. Code that only runs
// scenarios can import just this module, and avoid loading the TypeScript
// compiler.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Component } from '@clusterwright/engine';
import { assembleExercise } from '../../grader/judge/assemble.ts';
import type { Check } from '../../grader/kit/check.ts';
import type { Exercise } from '../../grader/exercise/exercise.ts';
import { didYouMean } from '../terminal/suggest.ts';
import { namesIn, readText, readTextIfThere, ROOT, runnable } from './files.ts';
import { resolveAliasesIn, topOf, tops } from './custom-exercises.ts';

const FOLDER = /^\d\d-[a-z0-9-]+$/;

/** Returns paths of the form 'exercises/NN-part/slug' in course order. Without
 *  `root`, a teacher's own exercises are included. */
export function exerciseFolders(root?: string): string[] {
  if (root === undefined) return tops().flatMap(exerciseFolders);
  return namesIn(root, 'exercises').filter((part) => FOLDER.test(part))
    .flatMap((part) => namesIn(root, 'exercises', part)
      .map((slug) => `exercises/${part}/${slug}`))
    .filter((folder) => existsSync(join(root, folder, 'exercise.yaml')));
}

/** Returns an exercise's folder, or throws an error that lists the valid
 *  slugs. */
export function folderNamed(slug: string, root?: string): string {
  const folders = exerciseFolders(root);
  const folder = folders.find((each) => basename(each) === slug);
  if (folder !== undefined) return folder;
  const known = folders.map((each) => basename(each));
  throw new Error(`expected an exercise (${known.join(', ')}), found "${slug}"${
    didYouMean(slug, known)}`);
}

/** Loads the earlier stages of an exercise, in order. */
export function earlierOf({ spec }: Exercise): Promise<Exercise[]> {
  return Promise.all(spec.earlier.map((slug) => {
    const folder = folderNamed(slug);
    return readExercise(topOf(folder), folder);
  }));
}

export async function readExercise(
  root: string, folder: string,
): Promise<Exercise> {
  const { checks } = await load<{ checks: readonly Check[] }>(
    root, folder, 'checks.ts',
  );
  const scenarios = join(root, folder, 'scenarios');
  const files = new Map(namesIn(scenarios)
    .map((name) => [name, readText(scenarios, name)]));
  return assembleExercise({
    folder, checks, files,
    yaml: readText(root, folder, 'exercise.yaml'),
    worlds: readTextIfThere(root, folder, 'worlds.yaml'),
    milestones: (name) =>
      readText(ROOT, 'recordings', 'milestones', `${name}.yaml`),
  });
}

/** Loads the exercise's reference solution and wraps it with harness.ts, to get
 *  a component that runs in this process. */
export async function referenceOf(
  root: string, folder: string,
): Promise<Component> {
  type Harness = { readonly harness: (learner: unknown) => Component };
  const { harness } = await load<Harness>(root, folder, 'harness.ts');
  return harness(await load<unknown>(root, folder, 'solution.ts'));
}

/** Imports an optional module of an exercise. Returns undefined if the file
 *  does not exist. */
export async function partOf<T>(
  folder: string, name: string,
): Promise<T | undefined> {
  const root = topOf(folder);
  return existsSync(join(root, folder, name))
    ? load<T>(root, folder, name) : undefined;
}

async function load<T>(root: string, folder: string, name: string): Promise<T> {
  resolveAliasesIn(root);
  const path = runnable(root, join(folder, name));
  try {
    return await import(pathToFileURL(path).href) as T;
  } catch (cause) {
    // For a syntax error or a missing export, Node gives the file name only in
    // the first line of the stack.
    if (!(cause instanceof SyntaxError)) throw cause;
    const where = /^.*?(exercises[/\\].*:\d+)\n/.exec(cause.stack ?? '')?.[1];
    throw new Error(`${where ?? `${folder}/${name}`}: ${cause.message}`,
      { cause });
  }
}
