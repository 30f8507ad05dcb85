// Which lessons the reader of this device has read, and which page of the
// course they opened last. Read marks are kept as JSON in localStorage,
// { "one-command": "2026-12-20T10:15:00.000Z" }: a lesson's slug, and when it
// was read, as RFC 3339.

export type ReadMarks = Readonly<Record<string, string>>;

const MARKS_KEY = 'clusterwright-read';
const PLACE_KEY = 'clusterwright-place';

/** No marks at all if storage is denied, or holds something else. */
export function readMarks(): ReadMarks {
  try {
    const marks: unknown = JSON.parse(localStorage[MARKS_KEY]);
    return marks !== null && typeof marks === 'object' ? { ...marks } : {};
  } catch {
    return {};
  }
}

/** Replaces all marks; false if the browser does not let the page save. */
export function keepReadMarks(marks: ReadMarks): boolean {
  return keep(MARKS_KEY, JSON.stringify(marks));
}

/** Marks a lesson as read now, or as not read. */
export function markRead(slug: string, isRead: boolean): boolean {
  const { [slug]: before, ...marks } = readMarks();
  return keepReadMarks(isRead
    ? { ...marks, [slug]: before ?? new Date().toISOString() } : marks);
}

/** The step opened last, as 'lesson/one-command' or 'exercise/first-loop'. */
export function lastPlace(): string | undefined {
  try {
    return localStorage[PLACE_KEY] as string | undefined;
  } catch {
    return undefined;
  }
}

export function keepPlace(step: string): boolean {
  return keep(PLACE_KEY, step);
}

function keep(key: string, text: string): boolean {
  try {
    localStorage[key] = text;
    return true;
  } catch {
    return false;
  }
}
