// Describes the JSON files under grounds/, which hold the compiled code that
// exercises run in the browser's sandbox. Each exercise has a small file of its
// own. Modules from outside the exercise's folder go in two shared files, so a
// new exercise adds only its own code.
import type { ModuleTemplates, UnlinkedGround }
  from '../../grader/sandbox/link-modules.ts';

/** The name of the JSON file that holds the compiled modules that every
 *  exercise needs. */
export const BASE_FILE = 'shared/base';
/** The file of modules that only some exercises need, such as the kubelet's
 *  modules. It is twice the size of the base file and is kept separate so that
 *  other exercises do not have to download it. */
export const EXTRA_FILE = 'shared/extra';

export interface ModulesFile {
  readonly templates: ModuleTemplates;
}

export interface ExerciseFile extends ModulesFile {
  readonly unlinked: UnlinkedGround;
  /** The name that the learner's file has to export. */
  readonly entry: string;
}
