// The files under grounds/, which hold the exercises' sandbox programs. Each
// exercise has a small file of its own. The modules from outside its folder
// are in two shared files, so a new exercise adds only its own code.
import type { ModuleTemplates, UnlinkedGround }
  from '../../grader/sandbox/link-modules.ts';

/** Modules that every exercise needs. */
export const BASE_FILE = 'shared/base';
/** Modules that only some exercises need, such as the kubelet's. They are
 *  twice the size of the base, so the other exercises do not wait for them. */
export const EXTRA_FILE = 'shared/extra';

export interface ModulesFile {
  readonly templates: ModuleTemplates;
}

export interface ExerciseFile extends ModulesFile {
  readonly unlinked: UnlinkedGround;
  /** The name that the learner's file has to export. */
  readonly entry: string;
}
