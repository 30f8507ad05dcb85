// Tokenization and field weights for the search index. The build and the page
// must use the same options.
import type { Options } from 'minisearch';

/** A heading of a page with the text below it. */
export interface Section {
  /** The URL relative to the site's base, such as
   *  'course/filter/#booked-not-used'. */
  readonly href: string;
  readonly kind: string;
  /** The page's title. */
  readonly title: string;
  /** The section's heading, or the page's title for text above the first
   *  heading. */
  readonly heading: string;
  /** The page's slug as used in URLs and the CLI, such as 'first-loop'. Set
   *  only for the page's first section. */
  readonly name: string;
  readonly text: string;
}

/** The minimum word length for fuzzy matching. Shorter words would match too
 *  many unrelated words. */
const FUZZY_FROM = 5;

/** Splits text at all punctuation, so either half of "kube-scheduler"
 *  matches. */
export function wordsOf(text: string): string[] {
  return text.split(/[^\p{L}\p{N}]+/u).filter((word) => word !== '');
}

/** Lowercases a word and strips a plural -s: 'Tolerations' becomes
 *  'toleration'. */
export function stemOf(word: string): string {
  return word.toLowerCase().replace(/(?<=\w\w[^su])s$/, '');
}

/** Common words that are left out of the index. */
const STOP_WORDS = new Set((
  'a an and are as at be been but by can could did do does for from had has '
  + 'have how i if in into is it its me my of on or should so than that the '
  + 'their them then there these they this those to was we were what when '
  + 'where which who whom whose why will with would you your'
).split(' '));

export function isStopWord(word: string): boolean {
  return STOP_WORDS.has(word.toLowerCase());
}

export const OPTIONS: Options<Section> = {
  idField: 'href',
  fields: ['heading', 'title', 'name', 'text'],
  storeFields: ['kind', 'title', 'heading', 'text'],
  tokenize: wordsOf,
  processTerm: (word) => (isStopWord(word) ? null : stemOf(word)),
  searchOptions: {
    // Keep stop words in queries, since 'in' may be a prefix of 'informer'.
    processTerm: stemOf,
    boost: { heading: 4, name: 4, title: 0.5 },
    combineWith: 'AND',
    fuzzy: (word) => (word.length < FUZZY_FROM ? false : 0.2),
    prefix: true,
  },
};
