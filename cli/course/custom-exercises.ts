// Locates a teacher's own exercises outside the project.
// CLUSTERWRIGHT_EXERCISES names a folder that contains exercises/NN-part/NAME.
// An exercise's checks run unsandboxed, so a submission must never be able to
// supply exercises. That is why only this environment variable can set the
// folder.

import { existsSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { join, relative, resolve, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { UsageError } from '../terminal/arguments.ts';
import { namesIn, ROOT, runnable } from './files.ts';

export const OWN_EXERCISES = 'CLUSTERWRIGHT_EXERCISES';

/** Returns the project root, plus the teacher's folder if one is set. Throws
 *  UsageError if that folder has no exercises directory. */
export function tops(): readonly string[] {
  const named = process.env[OWN_EXERCISES];
  if (!named) return [ROOT];
  const own = resolve(named);
  if (existsSync(join(own, 'exercises'))) return [ROOT, own];
  throw new UsageError(`${OWN_EXERCISES}: expected a folder with exercises in `
    + `it, found "${named}"`);
}

/** Returns the root (the project or a teacher's folder) that contains an
 *  exercise folder such as 'exercises/90-own/keep-two'. */
export function topOf(folder: string): string {
  return tops().find((top) =>
    existsSync(join(top, folder, 'exercise.yaml'))) ?? ROOT;
}

/** Maps a path in a teacher's folder, such as
 *  'exercises/90-own/kubelet-start/harness.ts', to the same file in the
 *  course's exercise of that name, if there is one. A teacher who copies a
 *  later stage of an exercise needs this, because the copy imports earlier
 *  stages that the teacher's folder does not have. */
export function courseFileFor(path: string): string | undefined {
  const inExercise = path.split('/').slice(2).join('/');
  return namesIn(ROOT, 'exercises')
    .map((part) => `exercises/${part}/${inExercise}`)
    .find((each) => existsSync(join(ROOT, each)));
}

/** The import aliases that an exercise may use, and the files behind them. */
export const ENTRY_POINTS: Readonly<Record<string, string>> = {
  '#engine': 'engine/realm.ts',
  '#cluster': 'engine/index.ts',
  '#grader': 'grader/index.ts',
  '#kit': 'grader/kit/index.ts',
};

/** Returns the course's version of a relatively imported file, if the teacher's
 *  folder does not have the file. */
function siblingFor(
  top: string, specifier: string, parentUrl: string,
): string | undefined {
  if (!specifier.startsWith('../')) return undefined;
  const path = fileURLToPath(new URL(specifier, parentUrl));
  return existsSync(path) ? undefined
    : courseFileFor(relative(top, path).replaceAll(sep, '/'));
}

const hooked = new Set<string>();

/** Registers a resolve hook so that exercises outside the project can import
 *  `#engine` and the other aliases. Node would otherwise look for aliases and
 *  packages only near the importing file. */
export function resolveAliasesIn(top: string): void {
  if (top === ROOT || hooked.has(top)) return;
  hooked.add(top);
  const own = pathToFileURL(join(top, 'exercises')).href;
  registerHooks({
    resolve(specifier, context, next) {
      if (context.parentURL?.startsWith(own) !== true) {
        return next(specifier, context);
      }
      const door = ENTRY_POINTS[specifier]
        ?? siblingFor(top, specifier, context.parentURL);
      if (door !== undefined) {
        return next(pathToFileURL(runnable(ROOT, door)).href, context);
      }
      // A scenario generator must use the same copy of fast-check as the CLI.
      return next(specifier, specifier === 'fast-check'
        ? { ...context, parentURL: import.meta.url } : context);
    },
  });
}
