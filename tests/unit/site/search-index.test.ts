// Tests which built pages the search index includes.

import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync }
  from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'node:test';
import MiniSearch from 'minisearch';
import { searchIndex } from '../../../site/search/build-index.ts';
import { OPTIONS } from '../../../site/search/index-options.ts';

test('the index holds every built page but those that only lead on', () => {
  const folder = mkdtempSync(join(tmpdir(), 'clusterwright-index-'));
  const pages = [
    '', 'course/', 'course/one/', 'reference/pods/', '404/', 'x/one/two/',
    'q/one/',
  ];
  for (const path of pages.filter((each) => each !== '404/')) {
    mkdirSync(join(folder, path), { recursive: true });
    writeFileSync(join(folder, path, 'index.html'),
      `<main><h1>Title</h1><p>Words of ${path}.</p></main>`);
  }
  const done = searchIndex().hooks['astro:build:done'];
  void done!({
    dir: pathToFileURL(`${folder}/`),
    pages: pages.map((pathname) => ({ pathname })),
  } as Parameters<typeof done & object>[0]);
  const text = readFileSync(join(folder, 'search.json'), 'utf8');
  const found = MiniSearch.loadJSON(text, OPTIONS).search('words');
  assert.deepEqual(found.map(({ id, kind }) => [id, kind]).sort(), [
    ['course/one/', 'Lesson'], ['reference/pods/', 'Reference'],
  ]);
  rmSync(folder, { recursive: true });
});
