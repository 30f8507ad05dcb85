// Fetches the compiled modules that an exercise runs in the browser's sandbox,
// and links them into one program.
import { linkGround, modulePaths } from '../../grader/sandbox/link-modules.ts';
import type { Ground } from '../../grader/sandbox/index.ts';
import { BASE_FILE, EXTRA_FILE } from './files.ts';
import type { ExerciseFile, ModulesFile } from './files.ts';

/** Everything besides the learner's file that a page needs to run an
 *  exercise. */
export interface LoadedGround {
  readonly ground: Ground;
  readonly entry: string;
}

/** Fetches a JSON file by its site path, such as '/grounds/rollout.json'. */
export type FetchJson = <T extends object>(path: string) => Promise<T>;

export async function loadGround(
  slug: string, fetchJson: FetchJson,
): Promise<LoadedGround> {
  const fetchFile = <T extends ModulesFile>(name: string): Promise<T> => (
    fetchJson<T>(`/grounds/${name}.json`)
  );
  const [own, base] = await Promise.all([
    fetchFile<ExerciseFile>(slug), fetchFile(BASE_FILE),
  ]);
  const templates = { ...base.templates, ...own.templates };
  if (modulePaths(own.unlinked).some((path) => !(path in templates))) {
    // The extra file may have this exercise's contract as a later stage imports
    // it. Its own copy, which includes the earlier stages, must win.
    const extra = await fetchFile(EXTRA_FILE);
    Object.assign(templates, extra.templates, own.templates);
  }
  return { ground: linkGround(own.unlinked, templates), entry: own.entry };
}
