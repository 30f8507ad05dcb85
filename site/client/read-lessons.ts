// Tracks which lessons have been read on this device and which course page was
// opened last. localStorage holds a JSON map from lesson slug to RFC 3339
// timestamp, such as { "one-command": "2026-12-20T10:15:00.000Z" }.

export type ReadMarks = Readonly<Record<string, string>>;

const MARKS_KEY = 'clusterwright-read';
const PLACE_KEY = 'clusterwright-place';

/** Returns when each lesson was marked as read. The result is empty if
 *  localStorage is unavailable or holds invalid data. */
export function readMarks(): ReadMarks {
  try {
    const marks: unknown = JSON.parse(localStorage[MARKS_KEY]);
    return marks !== null && typeof marks === 'object' ? { ...marks } : {};
  } catch {
    return {};
  }
}

/** Overwrites the saved list of read lessons. Returns false if the browser
 *  refuses to store it. */
export function keepReadMarks(marks: ReadMarks): boolean {
  return keep(MARKS_KEY, JSON.stringify(marks));
}

/** Marks a lesson as read now, or as not read. */
export function markRead(slug: string, isRead: boolean): boolean {
  const { [slug]: before, ...marks } = readMarks();
  return keepReadMarks(isRead
    ? { ...marks, [slug]: before ?? new Date().toISOString() } : marks);
}

/** Returns the lesson or exercise that was opened last, such as
 *  'lesson/one-command' or 'exercise/first-loop'. */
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
