// Identifies a submitted file by its contents: which exercises' functions it
// exports, and whether it is an unchanged starter.

import { join } from 'node:path';
import type { Place } from '../course/course.ts';
import { readTextIfThere } from '../course/files.ts';
import { topOf } from '../course/own-exercises.ts';
import { withPlainLines } from '../progress/text.ts';

/** Matches exported declarations. A regex also works on code with errors. */
const DECLARED = new RegExp('^[ \\t]*export[ \\t]+(?:declare[ \\t]+)?'
  + '(?:async[ \\t]+)?(?:function|const|let|var|class)\\b[ \\t]*\\*?[ \\t]*'
  + '(\\w+)', 'gm');
const LISTED = /^[ \t]*export[ \t]*\{([^}]*)\}/gm;

function exportedIn(text: string): ReadonlySet<string> {
  const listed = [...text.matchAll(LISTED)].flatMap(([, names]) =>
    names!.split(',').map((each) => each.trim().replace(/^.*\s/s, '')));
  return new Set([
    ...[...text.matchAll(DECLARED)].map(([, name]) => name!), ...listed,
  ]);
}

export function isAnswerTo(text: string, { spec }: Place): boolean {
  return exportedIn(text).has(spec.entry);
}

/** Returns the exercises whose required function the code exports. A later
 *  stage includes the earlier stages' code, so only the last is returned. */
export function answeredBy(
  text: string, places: readonly Place[],
): readonly Place[] {
  const names = exportedIn(text);
  const all = places.filter(({ spec }) => names.has(spec.entry));
  return all.filter(({ slug }) =>
    !all.some(({ spec }) => spec.earlier.includes(slug)));
}

const starters = new Map<string, string | undefined>();

export function isStarter(text: string, { folder }: Place): boolean {
  if (!starters.has(folder)) {
    const starter = readTextIfThere(join(topOf(folder), folder, 'starter.ts'));
    starters.set(folder, starter === undefined ? undefined : plain(starter));
  }
  return plain(text) === starters.get(folder);
}

/** Normalizes line endings and trailing whitespace, which editors may
 *  change. */
function plain(text: string): string {
  return withPlainLines(text).replace(/[ \t]+$/gm, '').trim();
}
