// Checks the glossary's definitions and links, and that it has every term that
// lessons use.
import { test } from 'node:test';
import assert from 'node:assert/strict';
import { TERMS, termNamed } from '../../site/glossary/terms.ts';
import { LESSONS } from './lessons.ts';

const SENTENCES_MAX = 3;
const SENTENCE_WORDS_MAX = 25;

test('every word that a lesson marks or lists as a term is there', () => {
  for (const { path, body, head } of LESSONS) {
    const marked = [...body.matchAll(/<Term>([^<]+)<\/Term>/g)]
      .map(([, word = '']) => word);
    const words = [...marked, ...head['terms'] as readonly string[]];
    assert.deepEqual(words.filter((word) => !termNamed(word)), [], path);
  }
});

test('no two terms have a form in common', () => {
  const slugs = TERMS.map(({ slug }) => slug);
  assert.deepEqual(slugs.filter((slug, at) => slugs.indexOf(slug) !== at), []);
  for (const { slug, term, words } of TERMS) {
    for (const word of [term, ...words]) {
      assert.equal(termNamed(word)?.slug, slug, word);
    }
  }
});

test('what a term leads to is there, and another one', () => {
  const slugs = new Set(LESSONS.map((lesson) => lesson.slug));
  for (const { term, see, lesson } of TERMS) {
    for (const other of see) {
      assert.ok(termNamed(other), `${term}: see ${other}`);
      assert.notEqual(termNamed(other)!.term, term);
    }
    assert.ok(lesson === undefined || slugs.has(lesson), term);
  }
});

test('a term has one to three short sentences', () => {
  for (const { term, text } of TERMS) {
    const sentences = text.split(/(?<=[.?!]”?) (?=[A-Z“])/);
    assert.ok(sentences.length <= SENTENCES_MAX, term);
    assert.match(text, /[.”]$/, term);
    for (const sentence of sentences) {
      assert.ok(sentence.split(' ').length <= SENTENCE_WORDS_MAX, sentence);
    }
  }
});
