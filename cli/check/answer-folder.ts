// Reads a folder of extra answers to an exercise. Each answer is a complete
// file, as a learner would submit it. Files named right-* are correct answers,
// and all others are wrong.

import { basename } from 'node:path';
import { namesIn, readText } from '../course/files.ts';

export interface FolderAnswers {
  /** The source code of each correct answer, by file name without the
   *  extension. */
  readonly right: ReadonlyMap<string, string>;
  readonly wrong: ReadonlyMap<string, string>;
}

export function answersIn(folder: string | undefined): FolderAnswers {
  const names = folder === undefined ? []
    : namesIn(folder).filter((name) => name.endsWith('.ts'));
  const textsOf = (some: readonly string[]) => new Map(some.map((name) =>
    [basename(name, '.ts'), readText(folder!, name)]));
  const isRight = (name: string): boolean => name.startsWith('right-');
  return {
    right: textsOf(names.filter(isRight)),
    wrong: textsOf(names.filter((name) => !isRight(name))),
  };
}
