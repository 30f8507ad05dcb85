// Finds words in the prose of a lesson. Page and test both ask here, so a link
// leads to the passage that the test has seen.
import { INSIDE } from '../build/tag-patterns.ts';

const FENCE = /^```[\s\S]*?^```$/gm;
const TAG = new RegExp(String.raw`</?[A-Z]\w*\b${INSIDE}>`, 'g');
const LINK = /\[([^\]]*)\]\([^)]*\)/g;

/** Splits a lesson's body at its headings: passage 0 stands above the first,
 *  and passage n begins with the nth. Tags with their props, fenced code and
 *  the addresses of links are no prose. */
export function passagesOf(body: string): string[] {
  return body.replace(FENCE, '').replace(TAG, '').replace(LINK, '$1')
    .split(/^## /m)
    .map((text) => text.replaceAll(/[`*]/g, '').replaceAll(/\s+/g, ' ').trim());
}

/** Tells whether the words stand in a passage, and not within a longer name:
 *  CRI-O does not speak of the CRI. They may begin a sentence and may have a
 *  plural -s, but a capital stays one, so "job" does not speak of a Job. */
export function speaksOf(passage: string, words: string): boolean {
  const capital = words.charAt(0).toUpperCase() + words.slice(1);
  const either = [words, capital]
    .map((form) => form.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
  return new RegExp(String.raw`(?<![\w-])(?:${either})s?(?![\w-])`)
    .test(passage);
}

/** Finds the passage that speaks of the most terms, each given by its
 *  spellings. Ties go to the first; undefined means that none speaks of any. */
export function bestPassage(
  passages: readonly string[], terms: readonly (readonly string[])[],
): number | undefined {
  const counts = passages.map((passage) => terms.filter((spellings) => (
    spellings.some((words) => speaksOf(passage, words))
  )).length);
  const most = Math.max(0, ...counts);
  return most === 0 ? undefined : counts.indexOf(most);
}
