// Stores the points that each version of a learner's file earned.

import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { digestOf } from '@clusterwright/engine';
import type { Verdict } from '@clusterwright/grader';
import { parsedJson } from '../json.ts';
import { VERSIONS } from './versions.ts';

const FILE = 'points.json';
/** The number of scores to keep. A file has at most a hundred versions. */
const TEXTS_MAX = 200;

/** Points by the hash of the source text, in the order they were earned. */
type Points = Readonly<Record<string, number>>;

/** Records the points from a full grading run (one with all seeds). `folder` is
 *  the exercise's folder in `work/`. */
export function notePoints(
  folder: string, text: string, { points, error }: Verdict,
): void {
  if (error?.kind === 'grader') return;
  const digest = digestOf(text);
  const others = Object.entries(pointsIn(folder))
    .filter(([each]) => each !== digest);
  const all = [...others, [digest, points]].slice(-TEXTS_MAX);
  const path = join(folder, VERSIONS, FILE);
  mkdirSync(join(folder, VERSIONS), { recursive: true });
  writeFileSync(`${path}.new`, `${JSON.stringify(Object.fromEntries(all))}\n`);
  renameSync(`${path}.new`, path);
}

/** Returns a function that looks up a source text's points, or undefined if it
 *  was never graded with all seeds. */
export function pointsOf(folder: string): (text: string) => number | undefined {
  const points = pointsIn(folder);
  return (text) => points[digestOf(text)];
}

/** Reads the saved points. If the file is missing or corrupt, only these scores
 *  are lost. */
function pointsIn(folder: string): Points {
  let text = '';
  try {
    text = readFileSync(join(folder, VERSIONS, FILE), 'utf8');
  } catch {
    // Nothing has been graded yet.
  }
  const entries = Object.entries(parsedJson(text) ?? {});
  return Object.fromEntries(entries.filter((entry): entry is [string, number] =>
    Number.isInteger(entry[1])));
}
