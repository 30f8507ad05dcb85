// Decides which earlier versions of a learner's file to keep: the latest 30,
// the last of each day, and any that were replaced wholesale rather than
// edited. The limits are 100 versions and 2,000,000 characters. Duplicates are
// kept once.

import type { Written } from './schema.ts';

export const EARLIER_MAX = 100;
const RECENT = 30;
const CHARACTERS_MAX = 2_000_000;

/** Returns the versions to keep, newest first, regardless of the input
 *  order. */
export function keptOf(texts: readonly Written[]): Written[] {
  const newest = unique(texts);
  const days = new Set<string>();
  const kept = newest.filter(({ savedAt, isReplaced }, index) => {
    const day = savedAt.slice(0, 'yyyy-mm-dd'.length);
    const isLastOfDay = !days.has(day);
    days.add(day);
    return index < RECENT || isLastOfDay || isReplaced === true;
  }).slice(0, EARLIER_MAX);
  let characters = 0;
  return kept.filter(({ text }, index) => {
    characters += text.length;
    return index === 0 || characters <= CHARACTERS_MAX;
  });
}

/** Removes duplicate versions, keeping the latest of each, and sorts newest
 *  first. */
function unique(texts: readonly Written[]): Written[] {
  const byText = new Map<string, Written>();
  for (const one of texts) {
    const other = byText.get(one.text);
    if (other === undefined) byText.set(one.text, one);
    else byText.set(one.text, joined(one, other));
  }
  return [...byText.values()].sort(newestFirst);
}

function joined(one: Written, other: Written): Written {
  const [newer, older] = newestFirst(one, other) <= 0
    ? [one, other] : [other, one];
  const isReplaced = newer.isReplaced === true || older.isReplaced === true;
  return { ...older, ...newer, ...isReplaced ? { isReplaced } : {} };
}

/** Sorts by time, newest first. Ties are broken by content to be
 *  deterministic. */
export function newestFirst(
  a: Pick<Written, 'savedAt' | 'text'>, b: Pick<Written, 'savedAt' | 'text'>,
): number {
  if (a.savedAt !== b.savedAt) return a.savedAt < b.savedAt ? 1 : -1;
  if (a.text === b.text) return 0;
  return a.text < b.text ? 1 : -1;
}
