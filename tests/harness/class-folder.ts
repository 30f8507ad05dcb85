// Creates temporary folders of students' submissions, and lists what the grader
// finds in them.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { places } from '../../cli/course/course.ts';
import { submissionsIn } from '../../cli/grade/submissions.ts';
import type { ClassOptions } from '../../cli/grade/submissions.ts';

const made: string[] = [];
// Clean up on exit. Test files share this module, so an `after` hook would run
// for only the first of them.
process.on('exit', () => {
  for (const folder of made) rmSync(folder, { recursive: true, force: true });
});

export function folderWith(
  files: Readonly<Record<string, string | Buffer>>,
): string {
  const folder = mkdtempSync(join(tmpdir(), 'clusterwright-class-'));
  made.push(folder);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** Returns one row per submission, such as 'ada first-loop text (note)', and
 *  the messages about skipped files. */
export function found(
  folder: string, options?: ClassOptions,
): { rows: string[]; skipped: string[] } {
  const skipped: string[] = [];
  const all = submissionsIn(folder, places(), (sentence) =>
    skipped.push(sentence), options);
  const rows = all.map(({ submission, place, text, problem, note }) =>
    `${submission} ${place.slug} ${text ?? problem}${
      note === undefined ? '' : ` (${note})`}`);
  return { rows, skipped };
}
