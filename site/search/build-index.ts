// An Astro integration that builds the search index, a single file that is
// loaded when a reader opens the search.
import { readFileSync, writeFileSync } from 'node:fs';
import type { AstroIntegration } from 'astro';
import MiniSearch from 'minisearch';
import { OPTIONS } from './index-options.ts';
import { sectionsOf } from './page-sections.ts';

/** Pages that are not indexed, because they only link to other pages. */
const LISTS = new Set(['', 'course/', 'exercises/', '404/', 'grader/']);
const SHORT = /^[qx]\//;

export function searchIndex(): AstroIntegration {
  return {
    name: 'search-index',
    hooks: {
      'astro:build:done': ({ dir, pages }) => {
        const paths = pages.map(({ pathname }) => pathname)
          .filter((path) => !LISTS.has(path) && !SHORT.test(path)).sort();
        const index = new MiniSearch(OPTIONS);
        for (const path of paths) {
          const page = readFileSync(new URL(`${path}index.html`, dir), 'utf8');
          index.addAll(sectionsOf(page, path));
        }
        writeFileSync(new URL('search.json', dir), JSON.stringify(index));
      },
    },
  };
}
