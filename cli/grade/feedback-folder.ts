// Manages the folder of feedback files. A hidden manifest records which files
// the grader wrote. When a learner is no longer in the class, their file is
// deleted, unless a teacher added or edited it.

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { parsedJson } from '../json.ts';
import { writeWhole } from './atomic-write.ts';

export const LEARNERS = 'learners';
const LIST = '.written.json';
/** The schema of the manifest (.written.json): the hash of each feedback file
 *  that the grader wrote, by file name. */
const schema = z.record(z.string().regex(/^[^/\\]+\.txt$/), z.string());

export class FeedbackFolder {
  readonly #folder: string;
  readonly #before: ReadonlyMap<string, string>;
  readonly #now = new Map<string, string>();

  constructor(out: string) {
    this.#folder = join(out, LEARNERS);
    const path = join(this.#folder, LIST);
    const { data = {} } = schema.safeParse(existsSync(path)
      ? parsedJson(readFileSync(path, 'utf8')) : {});
    this.#before = new Map(Object.entries(data));
  }

  write(name: string, text: string): void {
    writeWhole(this.#folder, name, text);
    this.#now.set(name, digestOf(text));
  }

  /** Saves the list of feedback files written. If `isWhole` (the whole class
   *  was graded), first deletes the unedited files that this run did not
   *  write. */
  close(isWhole: boolean): void {
    for (const [name, digest] of isWhole ? this.#before : []) {
      const path = join(this.#folder, name);
      if (!this.#now.has(name) && existsSync(path)
        && digestOf(readFileSync(path, 'utf8')) === digest) rmSync(path);
    }
    const all = isWhole ? this.#now : [...this.#before, ...this.#now];
    writeWhole(this.#folder, LIST,
      `${JSON.stringify(Object.fromEntries(all), null, 2)}\n`);
  }
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
