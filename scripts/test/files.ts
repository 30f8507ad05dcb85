// The project's files, and which other files each one refers to. Paths are
// relative to the project's root and have forward slashes.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ROOT } from '../say.mjs';

const IGNORED = new Set(['node_modules', '.DS_Store']);

function kindOf(path: string, root: string): 'file' | 'folder' | undefined {
  try {
    return statSync(join(root, path)).isDirectory() ? 'folder' : 'file';
  } catch {
    return undefined;
  }
}

export function isFile(path: string, root = ROOT): boolean {
  return kindOf(path, root) === 'file';
}

/** The files below a folder, sorted, or the path itself if it is a file. */
export function filesAt(path: string, root = ROOT): string[] {
  const kind = kindOf(path, root);
  if (kind !== 'folder') return kind === 'file' ? [path] : [];
  return readdirSync(join(root, path)).filter((name) => !IGNORED.has(name))
    .sort().flatMap((name) => filesAt(`${path}/${name}`, root));
}

/** Whether `path` is one of the paths in `places`, or is inside one of them. */
export function isWithin(path: string, places: readonly string[]): boolean {
  return places.some((place) => path === place || path.startsWith(`${place}/`));
}

/** Import specifiers that name one of the project's entry points. */
export const ALIASES: ReadonlyMap<string, string> = new Map([
  ['#engine', 'engine/realm.ts'],
  ['#cluster', 'engine/index.ts'],
  ['#grader', 'grader/index.ts'],
  ['#kit', 'grader/kit/index.ts'],
  ['@clusterwright/engine', 'engine/index.ts'],
  ['@clusterwright/engine/realm', 'engine/realm.ts'],
  ['@clusterwright/engine/verbs', 'engine/kubectl/verbs/index.ts'],
  ['@clusterwright/grader', 'grader/index.ts'],
  ['@clusterwright/cli', 'cli/main.ts'],
]);
const SCRIPT = /\.(ts|mjs|astro)$/;
const LISTS_EXERCISES = /\b(places|exerciseFolders)\(/;
const QUOTED_PATH = /['"]([\w#@./-]+)(?:\?\w+)?['"]/g;

/** Finds the files that a file refers to, by looking for quoted paths of
 *  existing files. Unlike parsing imports, this also finds workers, child
 *  processes and data files. A false match only makes more tests run. */
export class References {
  readonly #root: string;
  readonly #known = new Map<string, readonly string[]>();
  #exerciseFiles: string[] | undefined;

  constructor(root = ROOT) {
    this.#root = root;
  }

  of(path: string): readonly string[] {
    const found = this.#known.get(path) ?? this.#read(path);
    this.#known.set(path, found);
    return found;
  }

  /** Returns the given files and every file that they refer to, directly or
   *  indirectly. Files that `accepts` rejects are not included or followed. */
  closure(
    paths: readonly string[], accepts: (path: string) => boolean = () => true,
  ): Set<string> {
    const reached = new Set(paths);
    for (const path of reached) {
      for (const next of this.of(path)) if (accepts(next)) reached.add(next);
    }
    return reached;
  }

  #read(path: string): string[] {
    if (!SCRIPT.test(path)) return [];
    const text = readFileSync(join(this.#root, path), 'utf8');
    const isTest = isWithin(path, ['tests']);
    const candidates = [...text.matchAll(QUOTED_PATH)].flatMap(([, name]) => {
      const alias = ALIASES.get(name!);
      if (alias !== undefined) return [alias];
      if (!/\.\w+$/.test(name!)) return [];
      const relative = posix.join(posix.dirname(path), name!);
      // A bare name such as README.md is resolved from the project's root only
      // in tests, which run there. In other code, it means a file in the user's
      // folder.
      const mayBeRooted = isTest || name!.includes('/');
      return mayBeRooted && !name!.startsWith('.')
        ? [relative, name!] : [relative];
    });
    if (isTest) candidates.push(...this.#exercisesIn(text));
    return [...new Set(candidates)].filter((candidate) =>
      !/^(\.\.|\/|node_modules|dist)/.test(candidate)
      && isFile(candidate, this.#root));
  }

  /** Returns the files of the exercises that a test uses. A test either loads
   *  an exercise by its slug or lists all exercises. */
  #exercisesIn(text: string): string[] {
    this.#exerciseFiles ??= filesAt('exercises', this.#root);
    if (LISTS_EXERCISES.test(text)) return this.#exerciseFiles;
    const words = new Set(text.match(/(?<=['"`/ ])[a-z-]+(?=['"`/ ])/g));
    return this.#exerciseFiles
      .filter((path) => words.has(path.split('/')[2] ?? ''));
  }
}
