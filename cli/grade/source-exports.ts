// Identifies a submitted file by its contents: which exercises' functions it
// exports.

import type { Place } from '../course/course.ts';

/** Matches exported declarations. Unlike a parser, a regex also works on code
 *  with syntax errors. */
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
 *  stage of an exercise includes the earlier stages' code, so only the last
 *  matching stage is returned. */
export function answeredBy(
  text: string, places: readonly Place[],
): readonly Place[] {
  const names = exportedIn(text);
  const all = places.filter(({ spec }) => names.has(spec.entry));
  return all.filter(({ slug }) =>
    !all.some(({ spec }) => spec.earlier.includes(slug)));
}
