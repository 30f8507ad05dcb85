// Finds paths in the documentation that point to moved or deleted files.
import { linesOf } from './tree.ts';
import type { Finding, SourceFile } from './tree.ts';

/** Matches a repository path in backticks, such as `engine/kernel/`. */
const NAMED = new RegExp('`((?:bench|cli|content|design|docs|engine|examples'
  + '|exercises|grader|kits|recordings|scripts|site|tests)/[\\w./-]*)`', 'g');
/** Matches a file name in ARCHITECTURE.md that is relative to the folder being
 *  described, such as `kernel.ts` or `verbs/table.ts`. */
const WITHIN = /`((?:[\w.-]+\/)*[\w.-]+\.(?:ts|astro|mjs))`/g;
/** Matches a relative Markdown link, such as [text](docs/library.md#part). */
const LINKED = /\]\((?!https?:|mailto:|#|\/)([^)#\s]+)(?:#[^)]*)?\)/g;

/** Resolves a path from a document's own folder. */
function whole(from: string, link: string): string {
  const parts = from.split('/').slice(0, -1);
  for (const part of link.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/');
}

/** Finds the paths that Markdown files mention but that do not exist. Paths
 *  with placeholders (capitals or `…`) are skipped. */
export function lostPaths(files: readonly SourceFile[]): Finding[] {
  const paths = new Set(files.flatMap(({ path }) =>
    path.split('/').map((_, i, parts) => parts.slice(0, i + 1).join('/'))));
  const isThere = (path: string): boolean => paths.has(path.replace(/\/$/, ''));
  const ends = new Set(files.flatMap(({ path }) =>
    path.split('/').map((_, i, parts) => parts.slice(i).join('/'))));
  const pages = files.filter(({ path }) => path.endsWith('.md')
    && !path.startsWith('tests/'));
  return pages.flatMap((page) => linesOf(page).flatMap((text, index) => {
    const named = [...text.matchAll(NAMED)].map(([, path = '']) => path)
      .filter((path) => !/[A-Z]{2}/.test(path) && !isThere(path));
    const within = page.path !== 'ARCHITECTURE.md' ? []
      : [...text.matchAll(WITHIN)].map(([, path = '']) => path)
        .filter((path) => !isThere(path) && !ends.has(path));
    const linked = [...text.matchAll(LINKED)].map(([, link = '']) => link)
      .filter((link) => !isThere(whole(page.path, link)));
    return [...new Set([...named, ...within, ...linked])].map((path) => ({
      path: page.path, line: index + 1,
      message: `${path} is not there: name what took its place`,
    }));
  }));
}
