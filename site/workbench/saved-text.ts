// Saves the learner's code with optimistic concurrency: a tab only overwrites
// the version that it has read.
import {
  currentOf, keptOf, mergedExercise, without, withText,
} from '../../grader/progress/index.ts';
import type { ExerciseProgress, Written } from '../../grader/progress/index.ts';
import { firstTrouble } from '../../grader/verdict/verdict.ts';
import type { Verdict } from '../../grader/verdict/verdict.ts';
import { change } from './store.ts';

/** While the learner types, a version is added to the history this often. */
const EARLIER_EVERY_MS = 120_000;
/** Deleting at least this many characters at once adds a version to the
 *  history. */
const REMOVED_MIN = 40;
/** A save that deletes at least this many characters marks the previous version
 *  as "replaced" in the version history. */
const REPLACED_MIN = 200;

export interface PendingEdit extends Pick<Written, 'text' | 'savedAt'> {
  /** The `savedAt` of the version that this edit is based on, if there was
   *  one. */
  readonly over?: string | undefined;
}

/** The state of one browser tab's editing session. */
export interface TabSession {
  /** A unique ID for this tab. */
  readonly id: string;
  readonly beganAt: string;
  /** The most recently graded code, which is always kept in the history. */
  readonly judged?: string | undefined;
}

export interface Outcome {
  /** The exercise's stored progress after the save. */
  readonly now: ExerciseProgress;
  /** True if another tab saved first. That tab's text stays current, and this
   *  tab's text goes into the version history. */
  readonly isConflict: boolean;
}

/** Saves the learner's code. Returns undefined if storage is unavailable. */
export async function saveText(
  slug: string, typed: PendingEdit, sitting: TabSession,
): Promise<Outcome | undefined> {
  let isConflict = false;
  const now = await change(slug, (old) => {
    const isOurs = old.text === undefined || old.text === typed.text
      || old.savedAt === typed.over;
    isConflict = !isOurs;
    return isOurs ? written(old, typed, sitting)
      : putAside(old, typed, sitting.id);
  });
  return now && { now, isConflict };
}

function written(
  old: ExerciseProgress, { text, savedAt }: PendingEdit, sitting: TabSession,
): ExerciseProgress {
  const { beganAt, judged } = sitting;
  const removed = removedFrom(old.text ?? '', text);
  const isOfBefore = (old.savedAt ?? '') < beganAt;
  const isKept = isOfBefore || removed >= REMOVED_MIN || old.text === judged
    || isDue(old, savedAt, beganAt);
  return isKept ? withText(old, { text, savedAt }, removed >= REPLACED_MIN)
    : { ...old, text, savedAt };
}

function isDue(
  { earlier = [] }: ExerciseProgress, savedAt: string, beganAt: string,
): boolean {
  const last = earlier.find((one) => one.savedAt <= savedAt)?.savedAt ?? '';
  const since = Date.parse(last > beganAt ? last : beganAt);
  return Date.parse(savedAt) - since >= EARLIER_EVERY_MS;
}

/** Puts an edit that conflicts with another browser tab's save into the version
 *  history. It replaces any earlier conflicting edit that this tab made to the
 *  same base version. */
function putAside(
  old: ExerciseProgress, { text, savedAt, over }: PendingEdit, tab: string,
): ExerciseProgress {
  const aside = `${tab}/${over}`;
  const others = (old.earlier ?? []).filter((one) => one['aside'] !== aside);
  const written = { text, savedAt, isReplaced: true, aside };
  return { ...old, earlier: keptOf([written, ...others]) };
}

/** Returns the length of the part of `before` that was changed, ignoring the
 *  common prefix and suffix. */
export function removedFrom(before: string, after: string): number {
  const most = Math.min(before.length, after.length);
  let start = 0;
  while (start < most && before[start] === after[start]) start += 1;
  let end = 0;
  while (end < most - start
    && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return before.length - start - end;
}

/** Adds the learner's code to the version history, because it is about to be
 *  replaced in the editor. */
export function keepReplaced(
  slug: string, { text, savedAt }: Pick<Written, 'text' | 'savedAt'>,
): Promise<ExerciseProgress | undefined> {
  const replaced = { text, savedAt, isReplaced: true };
  // Drop any copy of this code that was added to the history after a conflict
  // between tabs, because the next conflict would overwrite that copy.
  return change(slug, (old) => {
    const others = (old.earlier ?? []).filter((one) => one.text !== text);
    return { ...old, earlier: keptOf([replaced, ...others]) };
  });
}

/** Resolves a conflict between two browser tabs by making `chosen` the saved
 *  code. The other tab's code goes into the version history. */
export function settle(
  slug: string, chosen: Pick<Written, 'text' | 'savedAt'>,
): Promise<ExerciseProgress | undefined> {
  return change(slug, (old) => withText(old, chosen, true));
}

/** Merges a draft that a tab could not store before it was closed. */
export function absorb(
  slug: string, { text, savedAt, over }: PendingEdit,
): Promise<ExerciseProgress | undefined> {
  return change(slug, (old) => (
    currentOf(old) === undefined || old.savedAt === over
      ? withText(old, { text, savedAt }, false)
      : mergedExercise(old, { text, savedAt })
  ));
}

/** Updates an exercise's progress with a grading result. Points and a pass
 *  count only if `isWhole` is true, which means that grading ran to the end. */
export function withVerdict(
  old: ExerciseProgress, verdict: Verdict, isWhole: boolean,
): ExerciseProgress {
  const failed = firstTrouble(verdict);
  const { status, points } = verdict;
  return {
    ...without(old, 'failed'),
    best: Math.max(old.best ?? 0, isWhole ? points : 0),
    hasPassed: old.hasPassed === true || (isWhole && status === 'pass'),
    ...failed === undefined ? {} : { failed: {
      check: failed.id,
      ...failed.replay === undefined ? {} : { replay: {
        ...failed.replay, ordering: [...failed.replay.ordering],
      } },
    } },
  };
}
