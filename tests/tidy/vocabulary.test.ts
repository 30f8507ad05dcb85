// Tests that the documentation avoids private jargon.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertTidy, file, wholeTree } from './tree.ts';
import { privateWords } from './vocabulary.ts';

test('finds private words in prose, but not in code or links', () => {
  const found = privateWords([file('docs/a.md',
    'The kubelet starts it anew. We recommend `doors/` and [this](door.md).',
    '```', 'nobody', '```',
    'Nobody answers.')]);
  assert.deepEqual(found.map(({ line, message }) => `${line} ${message}`), [
    '1 instead of "anew", write: again',
    '5 instead of "Nobody", write: the component or user that is meant',
  ]);
});

test('the manual uses no private words', () => {
  assertTidy(privateWords(wholeTree()));
});
