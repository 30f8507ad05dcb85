// Saves last-moment edits to localStorage as a draft when the page is closed,
// because an asynchronous IndexedDB write may not finish. The draft is moved to
// IndexedDB the next time that the exercise is opened.
import type { PendingEdit } from './saved-text.ts';

const PREFIX = 'clusterwright-draft';

/** Saves a draft under the ID of its browser tab. Otherwise, tabs that are
 *  closed at the same time would overwrite each other's drafts. */
export function keepDraft(slug: string, tab: string, typed: PendingEdit): void {
  try {
    localStorage.setItem(`${PREFIX}/${slug}/${tab}`, JSON.stringify(typed));
  } catch {
    // Storage is full or blocked. The database write may still succeed.
  }
}

/** Deletes a draft once the database has stored its text. */
export function dropDraft(slug: string, tab: string): void {
  try {
    localStorage.removeItem(`${PREFIX}/${slug}/${tab}`);
  } catch {
    // Storage is blocked, so there is no draft to delete.
  }
}

/** Passes each of an exercise's drafts to `take`, and deletes the draft if
 *  `take` returns true. */
export async function takeDrafts(
  slug: string, take: (typed: PendingEdit) => Promise<boolean>,
): Promise<void> {
  for (const name of draftNames(slug)) {
    const typed = draftIn(localStorage.getItem(name));
    if (typed === undefined || await take(typed)) {
      localStorage.removeItem(name);
    }
  }
}

function draftNames(slug: string): string[] {
  try {
    return Object.keys(localStorage)
      .filter((name) => name.startsWith(`${PREFIX}/${slug}/`));
  } catch {
    return [];
  }
}

function draftIn(json: string | null): PendingEdit | undefined {
  try {
    const draft = JSON.parse(json ?? '') as Partial<PendingEdit>;
    const { text, savedAt, over } = draft;
    return typeof text === 'string' && typeof savedAt === 'string'
      ? { text, savedAt, over } : undefined;
  } catch {
    return undefined;
  }
}
