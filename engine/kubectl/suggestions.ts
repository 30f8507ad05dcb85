// "Did you mean this?" suggestions for unknown commands.
// Upstream: spf13/cobra SuggestionsFor. The suggestions match kubectl's.

import type { Verbs } from './invocation.ts';

/** The largest edit distance at which a command is suggested. */
const DISTANCE_MAX = 2;

/** Maps commands from other tools to their kubectl equivalents. */
const MEANT: Readonly<Record<string, string>> = {
  inspect: 'describe', list: 'get', ls: 'get', remove: 'delete', rm: 'delete',
  stats: 'top',
};

/** Returns the text to append to the error, or '' if nothing is similar. */
export function didYouMean(word: string, verbs: Verbs): string {
  const typed = word.toLowerCase();
  const found = Object.keys(verbs).sort().filter((name) =>
    name.startsWith(typed) || MEANT[typed] === name
      || distance(typed, name) <= DISTANCE_MAX);
  if (typed === '' || found.length === 0) return '';
  return `\n\nDid you mean this?\n${found.map((name) => `\t${name}`)
    .join('\n')}`;
}

/** The Levenshtein distance: insertions, deletions and substitutions. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const exchanged = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(exchanged, row[j]! + 1, next[j - 1]! + 1));
    }
    row = next;
  }
  return row[b.length]!;
}
