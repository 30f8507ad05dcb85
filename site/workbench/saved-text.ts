// Writes a text over the one that this tab has read, and over no other.
import {
  currentOf, keptOf, mergedExercise, without, withText,
} from '../../grader/progress/index.ts';
import type { ExerciseProgress, Written } from '../../grader/progress/index.ts';
import { firstTrouble } from '../../grader/verdict/verdict.ts';
import type { Verdict } from '../../grader/verdict/verdict.ts';
import { change } from './store.ts';

/** What is typed on is kept as an earlier text this often. */
const EARLIER_EVERY_MS = 120_000;
/** Whoever takes away so many characters at once may want them back. */
const REMOVED_MIN = 40;
/** And here another text has taken the place of the old one. */
const REPLACED_MIN = 200;

export interface Typed extends Pick<Written, 'text' | 'savedAt'> {
  /** The time of the text that was typed on; absent where there was none. */
  readonly over?: string | undefined;
}

/** What a tab knows of the learner's sitting. */
export interface Sitting {
  /** Of this tab, and unlike that of any other. */
  readonly id: string;
  readonly beganAt: string;
  /** The text of the last verdict, which is always worth keeping. */
  readonly judged?: string | undefined;
}

export interface Outcome {
  /** What is stored now. */
  readonly now: ExerciseProgress;
  /** Another tab has written meanwhile: its text stands, ours is kept as an
   *  earlier one. */
  readonly isConflict: boolean;
}

/** Undefined if the browser does not let the page store. */
export async function saveText(
  slug: string, typed: Typed, sitting: Sitting,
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
  old: ExerciseProgress, { text, savedAt }: Typed, sitting: Sitting,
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

/** Whoever types on replaces what this tab put aside a moment ago. */
function putAside(
  old: ExerciseProgress, { text, savedAt, over }: Typed, tab: string,
): ExerciseProgress {
  const aside = `${tab}/${over}`;
  const others = (old.earlier ?? []).filter((one) => one['aside'] !== aside);
  const written = { text, savedAt, isReplaced: true, aside };
  return { ...old, earlier: keptOf([written, ...others]) };
}

/** How many characters of a text are gone in another. */
export function removedFrom(before: string, after: string): number {
  const most = Math.min(before.length, after.length);
  let start = 0;
  while (start < most && before[start] === after[start]) start += 1;
  let end = 0;
  while (end < most - start
    && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return before.length - start - end;
}

/** Keeps a text that another one is about to take the place of. */
export function keepReplaced(
  slug: string, { text, savedAt }: Pick<Written, 'text' | 'savedAt'>,
): Promise<ExerciseProgress | undefined> {
  const replaced = { text, savedAt, isReplaced: true };
  // It may have been put aside, and would then go when the next one is.
  return change(slug, (old) => {
    const others = (old.earlier ?? []).filter((one) => one.text !== text);
    return { ...old, earlier: keptOf([replaced, ...others]) };
  });
}

/** Lets one of two texts stand; the other is kept. */
export function settle(
  slug: string, chosen: Pick<Written, 'text' | 'savedAt'>,
): Promise<ExerciseProgress | undefined> {
  return change(slug, (old) => withText(old, chosen, true));
}

/** What a tab could not store before it was closed. */
export function absorb(
  slug: string, { text, savedAt, over }: Typed,
): Promise<ExerciseProgress | undefined> {
  return change(slug, (old) => (
    currentOf(old) === undefined || old.savedAt === over
      ? withText(old, { text, savedAt }, false)
      : mergedExercise(old, { text, savedAt })
  ));
}

/** What a verdict adds to what is known. */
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
