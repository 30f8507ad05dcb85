// Limits how much of the course a reader's browser stores for offline use.
import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const BUDGET_NAME = 'offline cache';
const GROUPS_LISTED = 8;

interface Size {
  files: number;
  /** The uncompressed size on the server, in bytes. */
  plain: number;
  /** The size in the browser's cache, in bytes. The service worker gzips the
   *  files that it stores. */
  stored: number;
}

/** Returns the size limit of the offline cache in bytes, from `budgets` in
 *  package.json. */
export function offlineBudget(): number {
  const manifest = new URL('../../package.json', import.meta.url);
  const { budgets } = JSON.parse(readFileSync(manifest, 'utf8')) as {
    budgets: Record<string, number | undefined>;
  };
  const budget = budgets[BUDGET_NAME];
  if (budget !== undefined) return budget;
  throw new Error(`"budgets" in package.json has no "${BUDGET_NAME}"`);
}

/** Files are grouped by top folder and type: 'course/**.html'. */
function groupOf(file: string): string {
  const [top, ...below] = file.split('/');
  return below.length === 0 ? file : `${top}/**${extname(file)}`;
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(2)} MB`;
}

function describe({ files, plain, stored }: Size): string {
  return `${megabytes(stored)} in ${files} ${files === 1 ? 'file' : 'files'} `
    + `(${megabytes(plain)} uncompressed)`;
}

/** Returns a line for the build's log. If the files exceed the budget, throws
 *  an error that lists the largest groups. */
export function checkOfflineBudget(
  folder: string, files: readonly string[], budget: number,
): string {
  const total: Size = { files: 0, plain: 0, stored: 0 };
  const groups = new Map<string, Size>();
  for (const file of files) {
    const content = readFileSync(join(folder, file));
    const stored = gzipSync(content).length;
    const group = groups.get(groupOf(file))
      ?? { files: 0, plain: 0, stored: 0 };
    groups.set(groupOf(file), group);
    for (const size of [total, group]) {
      size.files += 1;
      size.plain += content.length;
      size.stored += stored;
    }
  }
  const summary = `The offline cache holds ${describe(total)}. `
    + `Its budget is ${megabytes(budget)}.`;
  if (total.stored <= budget) return summary;
  const largest = [...groups].sort(([, a], [, b]) => b.stored - a.stored)
    .slice(0, GROUPS_LISTED)
    .map(([name, size]) => `  ${name}: ${describe(size)}`);
  throw new Error([
    summary, 'The largest groups of files are:', ...largest,
    `Remove what grew, or raise "${BUDGET_NAME}" under "budgets" in `
      + 'package.json.',
  ].join('\n'));
}
