// Reads the current text of a learner's file, and saves it in the file's
// version history.

import { existsSync } from 'node:fs';
import type { Place } from '../course/course.ts';
import { UsageError } from '../terminal/arguments.ts';
import { keepVersions, writtenIn } from './versions.ts';
import { folderOf, placeOf, readLearnerFile } from './workplace.ts';

/** Returns the file's text, or undefined if it is missing or not text. */
export function presentText(place: Place): string | undefined {
  try {
    return readLearnerFile(placeOf(place));
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/** Saves the file in its version history before it is overwritten. Returns
 *  false if the file exists but could not be saved because it is not text. */
export function keepPresent(place: Place): boolean {
  const path = placeOf(place);
  const text = presentText(place);
  if (text === undefined) return !existsSync(path);
  const written = writtenIn(path, text);
  keepVersions(folderOf(place), [{ ...written, isReplaced: true }]);
  return true;
}
