// Records whose repositories `clusterwright collect` could not fetch. The
// record is stored next to the class folder, not inside it, because a learner
// can write to that folder when their work is graded on its own.

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { z } from 'zod';
import { parsedJson } from '../json.ts';

/** The reason for each failed fetch, by learner. */
const schema = z.record(z.string(), z.string());

/** Returns the record's path, such as class.unfetched.json for class/. */
function noteOf(folder: string): string {
  return `${resolve(folder)}.unfetched.json`;
}

export function noteUnfetched(
  folder: string, reasons: Readonly<Record<string, string>>,
): void {
  const path = noteOf(folder);
  if (Object.keys(reasons).length === 0) rmSync(path, { force: true });
  else writeFileSync(path, `${JSON.stringify(reasons, null, 2)}\n`);
}

/** Returns an error message for each learner whose fetch failed, if any. */
export function unfetchedIn(folder: string): ReadonlyMap<string, string> {
  const path = noteOf(folder);
  if (!existsSync(path)) return new Map();
  const { data } = schema.safeParse(parsedJson(readFileSync(path, 'utf8')));
  return new Map(Object.entries(data ?? {}).map(([name, reason]) =>
    [name, `could not be fetched: ${reason}`]));
}
