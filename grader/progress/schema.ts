// The JSON format (version 2) in which the site and the CLI store, export and
// import a learner's progress. Unknown fields and exercises are preserved when
// reading, so a newer course can add them without a version change.

import * as z from 'zod/mini';
import { en } from 'zod/locales';
import { cleanLine } from '../writers/clean.ts';
import { TEXT_MAX } from './limits.ts';
import { modernised } from './migrate-v1.ts';

// The site's Content Security Policy forbids the eval that zod's JIT needs.
z.config({ ...en(), jitless: true });

export const PROGRESS_VERSION = 2;

/** The maximum nesting depth of a progress file. Unknown fields are preserved,
 *  and copying deeply nested ones could overflow the stack. */
const DEPTH_MAX = 50;

const name = z.string().check(z.regex(
  /^[a-z0-9]+(-[a-z0-9]+)*$/, 'expected lower-case words joined by hyphens',
), z.maxLength(60));
const text = z.string().check(z.maxLength(TEXT_MAX));
const count = z.int().check(z.minimum(0));
/** RFC 3339 in UTC, so that times can be compared as strings. */
const time = z.iso.datetime().check(z.refine(
  (written) => written < '3000', 'expected a time before the year 3000',
));

/** The parameters needed to replay a failure. The seed is inserted into a
 *  scenario command, so it must not contain spaces. */
export const replaySchema = z.object({
  exercise: name,
  scenario: name,
  seed: z.string().check(z.regex(
    /^[0-9a-z]{1,40}$/, 'expected up to 40 digits and small letters',
  )),
  ordering: z.array(count),
  at: z.number(),
  codeDigest: z.string(),
});

const writtenSchema = z.looseObject({
  text,
  /** When this version of the learner's code was last edited. */
  savedAt: time,
  /** Whether this version was replaced wholesale rather than edited: by the
   *  starter, the solution, or code from a link, a file or another tab. */
  isReplaced: z.optional(z.boolean()),
});

const exerciseSchema = z.looseObject({
  /** The learner's current code. The CLI's `.cw.json` omits it, because the
   *  code is in the work folder. */
  text: z.optional(text),
  savedAt: z.optional(time),
  /** Earlier versions of the code, newest first. See file-history.ts for the
   *  limits. */
  earlier: z.optional(z.array(writtenSchema)),
  /** The best score from a run with all seeds. */
  best: z.optional(count),
  hasPassed: z.optional(z.boolean()),
  /** The check that failed first in the last run; absent after a pass. */
  failed: z.optional(z.looseObject({
    check: name, replay: z.optional(replaySchema),
  })),
  /** How many of each check's three hints the learner has seen, by check ID. */
  hints: z.optional(z.record(z.string(), count)),
});

const progressSchema = z.looseObject({
  version: z.literal(PROGRESS_VERSION),
  exercises: z.record(name, exerciseSchema),
});

export type Written = z.output<typeof writtenSchema>;
export type ExerciseProgress = z.output<typeof exerciseSchema>;
export type Progress = z.output<typeof progressSchema>;

/** Thrown for an invalid progress file. The message is a sentence fragment. */
export class ProgressError extends Error {
  override readonly name = 'ProgressError';
  /** Whether the file came from a newer version of the course. If so, it may
   *  well be valid. */
  readonly isNewer: boolean;

  constructor(message: string, isNewer = false) {
    super(message);
    this.isNewer = isNewer;
  }
}

/** Reads version 2 and both forms of version 1. Throws a ProgressError. */
export function readProgress(json: string): Progress {
  let data: unknown;
  try {
    data = JSON.parse(json);
  } catch {
    throw new ProgressError('it is not JSON');
  }
  if (isDeeper(data, DEPTH_MAX)) {
    throw new ProgressError(`it is nested more than ${DEPTH_MAX} deep`);
  }
  if (versionOf(data) > PROGRESS_VERSION) {
    throw new ProgressError('a newer version of the course wrote it', true);
  }
  if (!isProgress(data)) {
    throw new ProgressError('it is no export of this course');
  }
  const result = progressSchema.safeParse(modernised(data));
  if (result.success) return result.data;
  const issue = result.error.issues[0]!;
  const where = issue.path.length === 0
    ? 'the whole file' : issue.path.join('.');
  const about = issue.code === 'invalid_key' ? issue.issues[0]! : issue;
  throw new ProgressError(`${cleanLine(where)}: ${about.message}`);
}

function isProgress(data: unknown): boolean {
  const { exercises } = data as { exercises?: unknown } ?? {};
  return versionOf(data) > 0 && typeof exercises === 'object';
}

function versionOf(data: unknown): number {
  const version = (data as { version?: unknown } | null)?.version;
  return typeof version === 'number' ? version : 0;
}

function isDeeper(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return depth === 0
    || Object.values(value).some((each) => isDeeper(each, depth - 1));
}
