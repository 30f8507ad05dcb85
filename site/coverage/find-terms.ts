// Searches a lesson's prose for terms. The coverage page and its test share
// this code, so the page links to the same passage that the test checked.
import { INSIDE } from '../build/tag-patterns.ts';

const FENCE = /^```[\s\S]*?^```$/gm;
const TAG = new RegExp(String.raw`</?[A-Z]\w*\b${INSIDE}>`, 'g');
const LINK = /\[([^\]]*)\]\([^)]*\)/g;

/** Splits a lesson at its level 2 headings; passage 0 precedes the first one.
 *  Strips component tags, fenced code and link URLs. */
export function passagesOf(body: string): string[] {
  return body.replace(FENCE, '').replace(TAG, '').replace(LINK, '$1')
    .split(/^## /m)
    .map((text) => text.replaceAll(/[`*]/g, '').replaceAll(/\s+/g, ' ').trim());
}

/** Returns true if a passage contains `words` as whole words, so "CRI-O" does
 *  not count as "CRI". The passage may add a plural -s or capitalize the first
 *  letter, but "job" does not count as "Job". */
export function speaksOf(passage: string, words: string): boolean {
  const capital = words.charAt(0).toUpperCase() + words.slice(1);
  const either = [words, capital]
    .map((form) => form.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('|');
  return new RegExp(String.raw`(?<![\w-])(?:${either})s?(?![\w-])`)
    .test(passage);
}

/** Returns the index of the first passage that mentions the most terms, or
 *  undefined if none mentions any. Each term is a list of spellings. */
export function bestPassage(
  passages: readonly string[], terms: readonly (readonly string[])[],
): number | undefined {
  const counts = passages.map((passage) => terms.filter((spellings) => (
    spellings.some((words) => speaksOf(passage, words))
  )).length);
  const most = Math.max(0, ...counts);
  return most === 0 ? undefined : counts.indexOf(most);
}
