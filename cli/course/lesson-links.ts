// Resolves references to the numbered sections of a lesson (called ideas), so
// that the CLI can print where to read them.

import { join, relative } from 'node:path';
import { parseYaml } from '@clusterwright/grader';
import { splitAtIdeas } from '../../grader/exercise/lesson-references.ts';
import type { NamedIdeas } from '../../grader/exercise/lesson-references.ts';
import { namesIn, readText, ROOT } from './files.ts';

export interface Reading {
  /** Title of the lesson. */
  readonly title: string;
  /** The referenced lesson sections as written in the text, such as 'ideas 2 to
   *  4'. */
  readonly ideas: string;
  /** The lesson's source file, relative to the working directory if inside
   *  it. */
  readonly file: string;
  /** The line in the lesson's file at which the first referenced section
   *  begins. */
  readonly line: number;
  /** The URL relative to the course site, such as 'course/rollouts/#idea-3'. */
  readonly page: string;
}

/** Resolves the lesson references in `text`. Skips references to lessons that
 *  the course does not have, which a teacher's own exercise may contain. */
export function readingsIn(text: string): readonly Reading[] {
  return splitAtIdeas(text)
    .flatMap(({ named }) => (named && readingOf(named)) ?? []);
}

function readingOf({ lesson, ideas, first }: NamedIdeas): Reading | undefined {
  const name = `${lesson}.mdx`;
  const part = namesIn(ROOT, 'content').find((each) =>
    /^\d\d-/.test(each) && namesIn(ROOT, 'content', each).includes(name));
  if (part === undefined) return undefined;
  const path = join(ROOT, 'content', part, name);
  const lines = readText(path).split(/\r?\n/);
  const line = 1 + lines.findIndex((each) =>
    each.includes(`<Idea n={${first}}`));
  if (line === 0) return undefined;
  const front = lines.slice(1, lines.indexOf('---', 1)).join('\n');
  const [{ title }] = parseYaml(front) as [{ readonly title: string }];
  const near = relative('', path);
  return {
    title, ideas, line, file: near.startsWith('..') ? path : near,
    page: `course/${lesson}/#idea-${first}`,
  };
}
