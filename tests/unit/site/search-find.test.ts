// Tests how search handles stop words and partially typed words.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import MiniSearch from 'minisearch';
import { find } from '../../../site/search/find.ts';
import { OPTIONS } from '../../../site/search/index-options.ts';
import type { Section } from '../../../site/search/index-options.ts';

function section(heading: string, text: string): Section {
  const href = `reference/#${heading}`;
  return { href, kind: 'Reference', title: 'Names', heading, name: '', text };
}

const index = new MiniSearch<Section>(OPTIONS);
index.addAll([
  section('tolerates', 'Whether a Pod may stay on the node.'),
  section('informer', 'What it does is to keep a copy of the objects.'),
]);

function found(query: string): (readonly [string, string])[] {
  return find(index, query)
    .map(({ heading, terms }) => [heading, terms.join(' ')]);
}

test('a question is answered by the words that say what it is about', () => {
  assert.deepEqual(found('What does tolerates do?'), [
    ['tolerates', 'tolerate'],
  ]);
});

test('a word that all texts have finds nothing', () => {
  assert.deepEqual(found('is'), []);
  assert.deepEqual(found('on the'), []);
});

test('a word that is being typed finds what it may become', () => {
  assert.deepEqual(found('in'), [['informer', 'informer']]);
});
