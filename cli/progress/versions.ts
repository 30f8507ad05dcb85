// Keeps earlier versions of a learner's file as plain files in `.versions/`,
// each named after the time it was written.

import {
  mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { keptOf, newestFirst } from '../../grader/progress/index.ts';
import type { Written } from '../../grader/progress/index.ts';
import { sourceText } from './text-encoding.ts';

/** The name of the versions folder inside an exercise's folder. */
export const VERSIONS = '.versions';
/** Matches names like '2026-11-21T09-30-00.000Z.replaced.ts'. They have no
 *  colons, because Windows forbids them. */
const NAME = new RegExp('^(\\d{4}-\\d\\d-\\d\\dT\\d\\d)-(\\d\\d)-'
  + '(\\d\\d\\.\\d+Z)(\\.replaced)?(?:\\.\\d+)?\\.ts$');

/** Lists the saved versions, newest first. `folder` is the exercise's folder in
 *  `work/`. */
export function versionsIn(folder: string): Written[] {
  return filesIn(folder).map(({ written }) => written).sort(newestFirst);
}

/** Saves these versions of a learner's file, and deletes older ones beyond the
 *  retention limits in `keptOf`. */
export function keepVersions(
  folder: string, texts: readonly Written[],
): void {
  const files = filesIn(folder);
  const before = files.map(({ written }) => written);
  const kept = keptOf([...before, ...texts]);
  const there = new Set(before.map(({ text }) => text));
  for (const written of kept) {
    if (!there.has(written.text)) write(folder, written);
  }
  const staying = new Set(kept.map(({ text }) => text));
  for (const { path, written } of files) {
    if (!staying.has(written.text)) rmSync(path);
  }
}

/** Saves a version of the text that is about to be graded. */
export function keepJudged(path: string, text: string): void {
  keepVersions(dirname(path), [writtenIn(path, text)]);
}

/** Returns the text as a version, dated by the file's modification time. */
export function writtenIn(path: string, text: string): Written {
  const { mtimeMs } = statSync(path);
  return { text, savedAt: new Date(Math.round(mtimeMs)).toISOString() };
}

function filesIn(folder: string) {
  const path = join(folder, VERSIONS);
  let names: string[] = [];
  try {
    names = readdirSync(path);
  } catch {
    // No version has been saved yet.
  }
  return names.flatMap((name) => {
    const [, hour, minute, second, replaced] = NAME.exec(name) ?? [];
    if (hour === undefined) return [];
    const text = sourceText(readFileSync(join(path, name)));
    if (text === undefined) return [];
    const written: Written = {
      text,
      savedAt: `${hour}:${minute}:${second}`,
      ...replaced === undefined ? {} : { isReplaced: true },
    };
    return [{ path: join(path, name), written }];
  });
}

function write(folder: string, { text, savedAt, isReplaced }: Written): void {
  const path = join(folder, VERSIONS);
  mkdirSync(path, { recursive: true });
  const time = new Date(savedAt).toISOString().replaceAll(':', '-');
  const name = isReplaced === true ? `${time}.replaced` : time;
  // Versions from two devices may share a timestamp, so number duplicates.
  for (let count = 1; ; count += 1) {
    const free = count === 1 ? `${name}.ts` : `${name}.${count}.ts`;
    try {
      writeFileSync(join(path, free), text, { flag: 'wx' });
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
