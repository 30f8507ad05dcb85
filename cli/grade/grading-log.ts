// The log of a grading run, which is `grading.jsonl` in the results folder. The
// first line lists all expected rows (one per learner and exercise), and each
// verdict is appended as it arrives. An interrupted run resumes from the log,
// and `clusterwright merge` combines several logs.

import { createHash } from 'node:crypto';
import {
  appendFileSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync,
} from 'node:fs';
import { join } from 'node:path';
import type { Verdict } from '@clusterwright/grader';
import { tops } from '../course/custom-exercises.ts';
import { parsedJson } from '../json.ts';
import { writeWhole } from './atomic-write.ts';

export const RECORD = 'grading.jsonl';
const VERSION = 1;

export interface RowName {
  readonly submission: string;
  readonly exercise: string;
}

export interface RecordedVerdict extends RowName {
  /** If the learner submitted no usable code for this exercise, the reason. */
  readonly problem?: string;
  readonly note?: string;
  /** A hash of all the inputs that the verdict depends on. */
  readonly from: string;
  /** The verdict as reported. If the class has a secret key, the details of
   *  failures on hidden seeds are left out, unless `--full` is given. */
  readonly verdict: Verdict;
}

interface Head {
  readonly version: typeof VERSION;
  /** One row per learner and exercise for the whole class, even if this run
   *  grades only one shard. */
  readonly rows: readonly RowName[];
}

export interface ReadRecord {
  readonly rows: readonly RowName[];
  /** The latest verdict for each row, by `keyOf`. */
  readonly verdicts: ReadonlyMap<string, RecordedVerdict>;
}

export function keyOf({ submission, exercise }: RowName): string {
  return `${exercise} ${submission}`;
}

/** Reads a folder's log. Returns undefined if it is missing or has a different
 *  format version. */
export function readRecord(folder: string): ReadRecord | undefined {
  const path = join(folder, RECORD);
  if (!existsSync(path)) return undefined;
  const [head, ...lines] = readFileSync(path, 'utf8').split('\n')
    .map((line) => parsedJson(line)) as [Head | undefined, ...unknown[]];
  if (head?.version !== VERSION) return undefined;
  // Skip a partial last line, left if the CLI was killed while writing.
  const whole = lines.filter((line) => line !== undefined);
  return {
    rows: head.rows,
    verdicts: new Map((whole as RecordedVerdict[])
      .map((each) => [keyOf(each), each])),
  };
}

/** The grading log, open for appending. Verdicts from an earlier run are kept
 *  if they are still valid. */
export class GradingRecord {
  readonly #path: string;
  readonly #kept: ReadonlyMap<string, RecordedVerdict>;

  constructor(
    folder: string,
    rows: readonly RowName[],
    isKept: (verdict: RecordedVerdict) => boolean,
  ) {
    this.#path = join(folder, RECORD);
    const before = [...readRecord(folder)?.verdicts.values() ?? []]
      .filter(isKept);
    this.#kept = new Map(before.map((each) => [keyOf(each), each]));
    const head: Head = { version: VERSION, rows };
    mkdirSync(folder, { recursive: true });
    writeWhole(folder, RECORD, [head, ...before]
      .map((line) => `${JSON.stringify(line)}\n`).join(''));
  }

  kept(row: RowName): RecordedVerdict | undefined {
    return this.#kept.get(keyOf(row));
  }

  add(verdict: RecordedVerdict): void {
    appendFileSync(this.#path, `${JSON.stringify(verdict)}\n`);
  }
}

const COURSE = ['engine', 'grader', 'exercises', 'recordings/milestones'];

/** Hashes the course's files, so that updating the course invalidates earlier
 *  verdicts. */
export function courseDigest(): string {
  const hash = createHash('sha256');
  const add = (top: string, path: string): void => {
    const full = join(top, path);
    if (lstatSync(full).isDirectory()) {
      for (const name of readdirSync(full).sort()) {
        if (name !== 'node_modules') add(top, `${path}/${name}`);
      }
    } else if (lstatSync(full).isFile()) {
      hash.update(`${path}\0`).update(readFileSync(full));
    }
  };
  for (const top of tops()) {
    for (const path of COURSE) if (existsSync(join(top, path))) add(top, path);
  }
  return hash.digest('hex');
}

export function digestFrom(parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex')
    .slice(0, 32);
}
