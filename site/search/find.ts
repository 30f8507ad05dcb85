// Runs a search query and ranks the results.
import type MiniSearch from 'minisearch';
import type { SearchResult } from 'minisearch';
import { isStopWord, stemOf, wordsOf } from './index-options.ts';
import type { Section } from './index-options.ts';

export type SearchHit = SearchResult & Section;

/** Returns a query's words without stop words, such as 'tolerates' for 'what
 *  does tolerates do'. If the query has only stop words, keeps the last one,
 *  because it may be the start of a longer word. */
function tellingWords(query: string): string[] {
  const words = wordsOf(query);
  const telling = words.filter((word) => !isStopWord(word));
  return telling.length > 0 ? telling : words.slice(-1);
}

/** Returns the sections that match all words of the query or, failing that, any
 *  word. If the query is the name of a glossary term, even mistyped, that term
 *  ranks first. A page with that name ranks next. */
export function find(index: MiniSearch<Section>, query: string): SearchHit[] {
  const words = tellingWords(query);
  const wanted = words.join(' ');
  const all = index.search(wanted);
  const found = (all.length > 0 ? all
    : index.search(wanted, { combineWith: 'OR' })) as SearchHit[];
  const term = `glossary/#${words.map(stemOf).join('-')}`;
  const page = `/${words.join('-').toLowerCase()}/`;
  const [word = '', ...others] = words.map(stemOf);
  const isMistyped = others.length === 0
    && !found.some(({ terms }) => terms.includes(word));
  const isMeant = ({ id, terms }: SearchHit): boolean => id === term
    || (isMistyped && terms.some((each) => id === `glossary/#${each}`));
  const rankOf = (each: SearchHit): number =>
    (isMeant(each) ? 0 : (each.id as string).endsWith(page) ? 1 : 2);
  return found.toSorted((a, b) => rankOf(a) - rankOf(b));
}
