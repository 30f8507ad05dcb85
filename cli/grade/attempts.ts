// Merges a learner's multiple attempts. A Brightspace download has one folder
// per attempt, such as:
//   123-456 - Ada Lovelace - Mar 1, 2026 1020 AM/keep-one.ts

import type { Folder } from './folder.ts';
import type { CodeResult, SearchScope } from './code-result.ts';
import { handedIn } from './learner-work.ts';
import type { LearnerWork } from './learner-work.ts';
import { foundIn, joined } from './merge-submissions.ts';
import { timeIn } from './lms-file-names.ts';

export interface Attempt {
  readonly folder: Folder;
  /** The timestamp in the folder's name, or undefined if the folder is not
   *  named like an attempt. */
  readonly when?: string;
}

const ATTEMPT = /^(?<learner>\d+-\d+ - .+?) - (?<when>[^-]*\d{4}[^-]*)$/;

/** Groups attempt folders by learner. */
export function attemptsIn(
  folders: Iterable<readonly [string, Folder]>,
): ReadonlyMap<string, readonly Attempt[]> {
  const all = new Map<string, readonly Attempt[]>();
  for (const [name, folder] of folders) {
    const { learner = name, when } = ATTEMPT.exec(name)?.groups ?? {};
    const attempt = when === undefined ? { folder } : { folder, when };
    all.set(learner, [...all.get(learner) ?? [], attempt]);
  }
  return all;
}

/** Merges a learner's attempts. The latest answer to each exercise is used, and
 *  an attempt that lacks an exercise does not remove an earlier answer. */
export function inAttempts(
  attempts: readonly Attempt[], look: SearchScope,
): LearnerWork {
  const [first] = attempts;
  if (attempts.length === 1) return handedIn(first!.folder, look);
  return joined(attempts.map(({ folder, when = '' }) => {
    const own = foundIn(handedIn(folder, look), (from) => `${when}/${from}`);
    const savedAt = timeIn(when);
    const dated = ([slug, one]: [string, CodeResult]): [string, CodeResult] =>
      [slug, 'problem' in one || savedAt === undefined ? one
        : { ...one, savedAt }];
    return { ...own, found: new Map([...own.found].map(dated)) };
  }));
}
