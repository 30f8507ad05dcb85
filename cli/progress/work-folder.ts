// Converts between an exported progress file and the learner's files on disk:
// the code in `work/`, its earlier versions, and the results in `.cw.json`.

import {
  existsSync, renameSync, utimesSync, writeFileSync,
} from 'node:fs';
import {
  mergedExercise, PROGRESS_VERSION, without,
} from '../../grader/progress/index.ts';
import type {
  ExerciseProgress, Progress,
} from '../../grader/progress/index.ts';
import { places } from '../course/course.ts';
import type { Place } from '../course/course.ts';
import type { Standing } from './standing.ts';
import { withPlainLines } from './text-encoding.ts';
import { isStarter } from './untouched-starter.ts';
import { keepVersions, versionsIn, writtenIn } from './versions.ts';
import { ensureFile, folderOf, placeOf, readLearnerFile } from './workplace.ts';

/** Collects all progress, including code. Throws a UsageError if a learner's
 *  file cannot be read. */
export function packed(standing: Standing): Progress {
  const exercises = { ...standing.progress.exercises };
  for (const place of places()) {
    const { slug } = place;
    const own = ownTexts(place);
    if (own === undefined) continue;
    // `.cw.json` may also hold code, if that code was imported before this
    // course had the exercise.
    exercises[slug] = Object.hasOwn(exercises, slug)
      ? mergedExercise(own, exercises[slug]!) : own;
  }
  return { ...standing.progress, version: PROGRESS_VERSION, exercises };
}

function ownTexts(place: Place): ExerciseProgress | undefined {
  const path = placeOf(place);
  const versions = versionsIn(folderOf(place));
  const text = existsSync(path) ? readLearnerFile(path) : undefined;
  // An unchanged starter file is not the learner's code, even if it is newer.
  if (text === undefined || isStarter(text, place)) {
    return versions.length === 0 ? undefined : { earlier: versions };
  }
  const current = writtenIn(path, text);
  const earlier = versions.filter(({ text }) => text !== current.text);
  return { ...current, ...earlier.length === 0 ? {} : { earlier } };
}

/** The effect of an import on one exercise's file. */
export type Change =
  'made' | 'replaced' | 'older' | 'same' | 'none' | 'unknown';

/** Merges imported progress into the work folder. A file's old text is saved as
 *  a version before it is overwritten. */
export function unpack(
  theirs: Progress, standing: Standing,
): ReadonlyMap<string, Change> {
  const mine = packed(standing);
  const known = new Map(places().map((place) => [place.slug, place]));
  const exercises = { ...mine.exercises };
  const changes = new Map<string, Change>();
  for (const [slug, imported] of Object.entries(theirs.exercises)) {
    const their = withPlainTexts(imported);
    const my = Object.hasOwn(exercises, slug) ? exercises[slug]! : {};
    const merged = mergedExercise(my, their);
    const place = known.get(slug);
    if (place !== undefined) putTexts(place, my, merged);
    changes.set(slug, place === undefined
      ? 'unknown' : changeOf(my, their, merged));
    exercises[slug] = merged;
  }
  const rest = Object.entries(exercises).map(([slug, one]) => (
    // Leave the code out of `.cw.json`. It is stored in `work/`, where the
    // learner can find it.
    [slug, known.has(slug)
      ? without(one, 'text', 'savedAt', 'earlier') : one] as const
  ));
  standing.replace({
    ...theirs, ...mine, exercises: Object.fromEntries(rest),
  });
  return changes;
}

/** Normalizes the line endings of imported code. Older releases exported code
 *  with its original line endings. */
function withPlainTexts(one: ExerciseProgress): ExerciseProgress {
  const { text, earlier } = one;
  return {
    ...one,
    ...text === undefined ? {} : { text: withPlainLines(text) },
    ...earlier === undefined ? {} : {
      earlier: earlier.map((each) => (
        { ...each, text: withPlainLines(each.text) })),
    },
  };
}

function putTexts(
  place: Place, my: ExerciseProgress, merged: ExerciseProgress,
): void {
  const { text, savedAt, earlier = [] } = merged;
  if (earlier.length > 0) keepVersions(folderOf(place), earlier);
  if (text === undefined || text === my.text) return;
  const path = placeOf(place);
  ensureFile(place, text);
  const draft = `${path}.new`;
  writeFileSync(draft, text);
  const time = new Date(savedAt ?? 0);
  utimesSync(draft, time, time);
  renameSync(draft, path);
}

function changeOf(
  my: ExerciseProgress, their: ExerciseProgress, merged: ExerciseProgress,
): Change {
  if (their.text === undefined) return 'none';
  if (my.text === undefined) return 'made';
  if (my.text === their.text) return 'same';
  return merged.text === my.text ? 'older' : 'replaced';
}
