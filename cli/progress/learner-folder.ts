// Finds the folder with a learner's `work/` and `.cw.json` from anywhere in the
// project, as npm and git find their roots.

import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { exerciseFolders } from '../course/load-exercise.ts';
import { ROOT } from '../course/files.ts';

export const WORK = 'work';
export const STANDING_FILE = '.cw.json';

const TOP = resolve(ROOT);

/** Returns the folder that holds the learner's `work/`. Inside the project,
 *  that is the nearest ancestor that has the learner's files, or else the
 *  project root. Elsewhere, it is the parent of the enclosing `work/`, or else
 *  the current folder. */
export function learnerFolder(): string {
  const here = process.cwd();
  const above = foldersFrom(here);
  // Older versions created a nested `work/` when run from inside another
  // `work/`, so use the outermost one.
  const work = above.findLastIndex((folder) => basename(folder) === WORK
    && (dirname(folder) === TOP || holdsExercise(folder)));
  if (work >= 0) return dirname(above[work]!);
  if (above.at(-1) !== TOP) return here;
  return above.find((folder) => existsSync(join(folder, STANDING_FILE))
    || holdsExercise(join(folder, WORK))) ?? TOP;
}

/** Returns a path relative to the current folder, such as
 *  '../scheduler-filter'. */
export function shownPath(...parts: readonly string[]): string {
  return relative('', join(learnerFolder(), ...parts)) || '.';
}

/** Whether the current folder has a progress file (`.cw.json`) other than the
 *  one that the CLI is using. */
export function hasStrayStanding(): boolean {
  return existsSync(STANDING_FILE)
    && shownPath(STANDING_FILE) !== STANDING_FILE;
}

/** Lists a folder and its ancestors, stopping at the project root. */
function foldersFrom(folder: string): string[] {
  const parent = dirname(folder);
  return folder === TOP || parent === folder
    ? [folder] : [folder, ...foldersFrom(parent)];
}

function holdsExercise(work: string): boolean {
  return exerciseFolders().some((folder) =>
    existsSync(join(work, basename(folder))));
}
