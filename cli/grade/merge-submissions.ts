// Merges several submissions from one learner, such as a progress export, a
// file and a zip. The most recently saved code is graded, and a note lists the
// other versions.

import { byWorth, choiceNote } from './answer-ranking.ts';
import type { Code, CodeResult } from './code-result.ts';
import type { LearnerWork } from './learner-work.ts';

/** Merges submissions. An error for an exercise is kept only if no submission
 *  has code for that exercise. */
export function joined(parts: readonly LearnerWork[]): LearnerWork {
  const slugs = new Set(parts.flatMap(({ found }) => [...found.keys()]));
  return {
    found: new Map([...slugs].map((slug) => [slug, oneOf(parts
      .map(({ found }) => found.get(slug))
      .filter((one) => one !== undefined))])),
    problems: parts.flatMap(({ problems }) => problems),
    unused: parts.flatMap(({ unused = [] }) => unused),
  };
}

function oneOf(all: readonly CodeResult[]): CodeResult {
  const codes = all.filter((one): one is Code => 'text' in one);
  if (codes.length === 0) return all[0]!;
  const first = codes.reduce((best, one) =>
    (byWorth(one, best) < 0 ? one : best));
  const others = new Map(codes.filter(({ text }) => text !== first.text)
    .map((one) => [one.from, { ...one, name: one.from }]));
  if (others.size === 0) return first;
  const note = choiceNote({ ...first, name: first.from }, [...others.values()]);
  return {
    ...first, note: first.note === undefined ? note : `${first.note}; ${note}`,
  };
}

/** Rewrites the file names in a result to be relative to the enclosing folder,
 *  zip or email. */
export function foundIn(
  { found, problems, unused = [] }: LearnerWork,
  rename: (from: string) => string,
): LearnerWork {
  const renamed = [...found].map(([slug, one]): [string, CodeResult] =>
    [slug, 'problem' in one ? one : { ...one, from: rename(one.from) }]);
  // `rename` gives every file in a zip or email the same name, so append the
  // original name to tell unused files apart.
  const left = unused.map((each) => {
    const outside = rename(each);
    return outside.endsWith(each) ? outside : `${outside}/${each}`;
  });
  return { problems, unused: left, found: new Map(renamed) };
}
