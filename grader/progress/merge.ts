// Merges two copies of a learner's progress, from different devices, tabs, or
// the site and the CLI. The newer code wins. The older code goes into the
// version history, so that no work is lost if the clocks disagree.

import { keptOf, newestFirst } from './file-history.ts';
import type { ExerciseProgress, Progress, Written } from './schema.ts';
import { without } from './omit.ts';

/** The default for a missing timestamp, which sorts before all real ones. */
const LONG_AGO = '1970-01-01T00:00:00.000Z';

/** Replaces the current code, moving the previous version into the history. */
export function withText(
  old: ExerciseProgress,
  next: Pick<Written, 'text' | 'savedAt'>,
  isReplaced: boolean,
): ExerciseProgress {
  const before = currentOf(old);
  const { text, savedAt } = next;
  if (before === undefined || before.text === text) {
    return { ...old, text, savedAt };
  }
  const kept = isReplaced ? { ...before, isReplaced } : before;
  const earlier = earlierBut(text, [kept, ...old.earlier ?? []]);
  return { ...old, text, savedAt, earlier };
}

/** Returns the current version of the learner's file, if there is one. */
export function currentOf(
  { text, savedAt = LONG_AGO }: ExerciseProgress,
): Written | undefined {
  return text === undefined ? undefined : { text, savedAt };
}

export function mergedExercise(
  mine: ExerciseProgress, theirs: ExerciseProgress,
): ExerciseProgress {
  const [newer, older] = [currentOf(mine), currentOf(theirs)]
    .filter((one) => one !== undefined).sort(newestFirst);
  const losing = older === undefined || older.text === newer?.text
    ? [] : [{ ...older, isReplaced: true }];
  const earlier = earlierBut(newer?.text, [
    ...losing, ...mine.earlier ?? [], ...theirs.earlier ?? [],
  ]);
  const best = most(mine.best, theirs.best);
  const hasPassed = mine.hasPassed === true || theirs.hasPassed === true;
  const hints = mergedHints(mine.hints, theirs.hints);
  const failed = mine.failed
    ?? (mine.hasPassed === true ? undefined : theirs.failed);
  return {
    ...without(theirs, 'failed'), ...mine, ...newer,
    ...earlier.length === 0 ? {} : { earlier },
    ...best === undefined ? {} : { best },
    ...hasPassed ? { hasPassed } : {},
    ...hints === undefined ? {} : { hints },
    ...failed === undefined ? {} : { failed },
  };
}

export function mergedProgress(mine: Progress, theirs: Progress): Progress {
  const exercises = { ...mine.exercises };
  for (const [slug, their] of Object.entries(theirs.exercises)) {
    const my = Object.hasOwn(exercises, slug) ? exercises[slug]! : {};
    exercises[slug] = mergedExercise(my, their);
  }
  return { ...theirs, ...mine, exercises };
}

function earlierBut(
  current: string | undefined, texts: readonly Written[],
): Written[] {
  return keptOf(texts.filter(({ text }) => text !== current));
}

function most(a: number | undefined, b: number | undefined) {
  return a === undefined || b === undefined ? a ?? b : Math.max(a, b);
}

type Hints = NonNullable<ExerciseProgress['hints']>;

function mergedHints(mine?: Hints, theirs?: Hints): Hints | undefined {
  if (mine === undefined || theirs === undefined) return mine ?? theirs;
  const merged = { ...mine };
  for (const [check, seen] of Object.entries(theirs)) {
    merged[check] = Math.max(merged[check] ?? 0, seen);
  }
  return merged;
}
