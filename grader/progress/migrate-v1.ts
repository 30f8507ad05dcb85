// Migrates version 1 of the progress format, which has two variants. The CLI's
// variant already uses version 2's field names. The site's variant has
// `points`, `status` and `hintsSeen`, and is still written by browser tabs that
// were opened before an update.

import type { ExerciseProgress } from './schema.ts';

interface PageFields {
  readonly points?: unknown;
  readonly pointsMax?: unknown;
  readonly status?: unknown;
  readonly hintsSeen?: unknown;
}

/** Converts one exercise's progress to version 2. Invalid input is returned
 *  unchanged, for the schema to reject. */
export function modernisedExercise(old: unknown): unknown {
  if (!isRecord(old)) return old;
  const { points, pointsMax, status, hintsSeen, ...rest } = old as
    PageFields & ExerciseProgress;
  const isOfPage = [points, pointsMax, status, hintsSeen]
    .some((value) => value !== undefined);
  if (!isOfPage) return old;
  const best = typeof points === 'number'
    ? Math.max(rest.best ?? 0, points) : rest.best;
  const hasPassed = rest.hasPassed === true || status === 'pass';
  const hints = isRecord(hintsSeen)
    ? { ...rest.hints, ...hintsSeen } : rest.hints;
  return {
    ...rest,
    ...best === undefined ? {} : { best },
    ...hasPassed ? { hasPassed } : {},
    ...hints === undefined ? {} : { hints },
  };
}

/** Converts a version 1 file to version 2. Anything else is returned
 *  unchanged. */
export function modernised(data: unknown): unknown {
  if (!isRecord(data) || data['version'] !== 1) return data;
  const { exercises } = data;
  if (!isRecord(exercises)) return { ...data, version: 2 };
  const entries = Object.entries(exercises)
    .map(([slug, old]) => [slug, modernisedExercise(old)] as const);
  return { ...data, version: 2, exercises: Object.fromEntries(entries) };
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
