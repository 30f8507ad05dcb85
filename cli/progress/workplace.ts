// Where a learner's files are: `work/SLUG/FILE` in their folder.
// Nothing but `reset` ever writes over one.

import {
  copyFileSync, existsSync, mkdirSync, writeFileSync,
} from 'node:fs';
import { includedBy } from '../../grader/base/join-stages.ts';
import type { Place } from '../course/course.ts';
import { learnerTextAt } from '../course/exercise-files.ts';
import { refreshEditorFiles } from './editor-files.ts';
import { shownPath, WORK } from './learner-folder.ts';
import { freeName } from './standing.ts';
import { readSavedSource } from './text-encoding.ts';

const BYTES_MAX = 1_000_000;

export function folderOf({ slug }: Place): string {
  return shownPath(WORK, slug);
}

/** 'work/scheduler-filter/scheduler.ts', from the current folder. */
export function placeOf(place: Place): string {
  return shownPath(WORK, place.slug, place.spec.file);
}

/** Makes the file from the starter if it is not there, and what an editor
 *  needs to know it. True: it made the file. */
export function ensureFile(place: Place, starter: string): boolean {
  const path = placeOf(place);
  refreshEditorFiles(shownPath(WORK), place);
  if (existsSync(path)) return false;
  mkdirSync(folderOf(place), { recursive: true });
  writeFileSync(path, starter);
  return true;
}

/** Returns where the old file is kept; undefined if there was none. */
export function resetFile(place: Place, starter: string): string | undefined {
  const path = placeOf(place);
  if (ensureFile(place, starter)) return undefined;
  const kept = freeName(`${path}.bak`);
  copyFileSync(path, kept);
  writeFileSync(path, starter);
  return kept;
}

/** UsageError: there is no such file, or it cannot be a learner's. */
export function readLearnerFile(path: string): string {
  const text = readSavedSource(path, BYTES_MAX);
  return includedBy(path, text).length > 0 || text.includes('../contract.ts')
    ? learnerTextAt(path) ?? text : text;
}
