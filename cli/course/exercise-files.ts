// Reads the files of an exercise, whether it is the course's or a teacher's.

import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import { joinStages } from '../../grader/base/join-stages.ts';
import { ROOT } from './files.ts';
import { courseFileFor, topOf, tops } from './custom-exercises.ts';

/** The former name of each file that is now in an exercise's proofs/ folder.
 *  Teachers' own exercises may still use the former names. */
const FORMER_NAMES = {
  'near-misses.txt': 'near-misses.txt',
  'equal-mutants.txt': 'equal-mutants.txt',
  'right-answers': 'right-answers',
  'scenario-generator.ts': 'worlds.ts',
  'user-actions.ts': 'people.ts',
} as const;

/** Returns the path of one of the files that `clusterwright check` uses to test
 *  an exercise, relative to the exercise's folder. */
export function proofFile(
  folder: string, name: keyof typeof FORMER_NAMES, root = topOf(folder),
): string {
  const [current, former] = [`proofs/${name}`, FORMER_NAMES[name]];
  const exists = (path: string): boolean =>
    existsSync(join(root, folder, path));
  return !exists(current) && exists(former) ? former : current;
}

/** Reads a source file by its path from the project's root. Exercises are
 *  looked up in `root`, and everything else in this project. */
export function readSource(root: string, path: string): string {
  if (!path.startsWith('exercises/')) {
    return readFileSync(join(ROOT, path), 'utf8');
  }
  const own = join(root, path);
  const fallback = existsSync(own) ? undefined : courseFileFor(path);
  return readFileSync(fallback === undefined ? own : join(ROOT, fallback),
    'utf8');
}

/** Returns one of an exercise's source files (such as the starter, the solution
 *  or contract.ts) as a learner would have it: a single file that includes the
 *  code of the earlier stages. */
export function learnerText(
  folder: string, name: string, root = topOf(folder),
): string {
  return joinStages(`${folder}/${name}`, (path) => readSource(root, path));
}

/** If `file` is inside a folder under exercises/, returns its source joined
 *  with the code of the exercise's earlier stages. This lets authors pass a
 *  later stage's solution.ts to `clusterwright run --file`. */
export function learnerTextAt(file: string): string | undefined {
  for (const root of tops()) {
    const [top, part, slug, ...rest] = relative(root, resolve(file)).split(sep);
    const folder = `${top}/${part}/${slug}`;
    const isInside = top === 'exercises' && rest.length > 0
      && existsSync(join(root, folder, 'exercise.yaml'));
    if (isInside) return learnerText(folder, rest.join('/'), root);
  }
  return undefined;
}
