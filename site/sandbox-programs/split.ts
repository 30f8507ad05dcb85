// Divides the compiled modules of all exercises among the JSON files that the
// browser downloads from grounds/ to run an exercise.
import type { ModuleTemplate } from '../../grader/sandbox/link-modules.ts';
import type { CompiledGround } from '../../grader/sandbox/index.ts';
import { BASE_FILE, EXTRA_FILE } from './files.ts';
import type { ExerciseFile, ModulesFile } from './files.ts';

export interface CompiledExercise extends CompiledGround {
  readonly slug: string;
  /** The exercise's folder, such as 'exercises/01-state/first-loop'. */
  readonly folder: string;
  readonly entry: string;
}

/** Returns the content of each file, keyed by file name without the `.json`
 *  extension. */
export function splitGrounds(
  exercises: readonly CompiledExercise[],
): Map<string, ModulesFile | ExerciseFile> {
  const base: Record<string, ModuleTemplate> = {};
  const extra: Record<string, ModuleTemplate> = {};
  const files = new Map<string, ModulesFile | ExerciseFile>([
    [BASE_FILE, { templates: base }], [EXTRA_FILE, { templates: extra }],
  ]);
  const isUsedByAll = (path: string): boolean => (
    exercises.every(({ templates }) => path in templates)
  );
  for (const { slug, folder, entry, unlinked, templates } of exercises) {
    const own: Record<string, ModuleTemplate> = {};
    for (const [path, template] of Object.entries(templates)) {
      if (path.startsWith(`${folder}/`)) own[path] = template;
      else if (isUsedByAll(path)) base[path] = template;
      else extra[path] = template;
    }
    files.set(slug, { unlinked, entry, templates: own });
  }
  return files;
}
