// Suggests a correction for a mistyped word.
import { closestMatch } from 'leven';

/** Returns the known word closest to `word`, or undefined if none is close. */
export function nearWord(
  word: string, known: readonly string[],
): string | undefined {
  const typed = word.toLowerCase();
  // Allow a typo in up to about a third of the letters.
  const maxDistance = typed.length < 3
    ? 1 : Math.max(2, Math.floor(typed.length / 3));
  return known.find((each) => lettersOf(each) === lettersOf(typed))
    ?? closestMatch(typed, known, { maxDistance })
    ?? (typed.length < 3 ? undefined
      : known.find((each) => each.startsWith(typed)));
}

/** Sorts a word's letters, so that words with transposed letters compare
 *  equal. */
function lettersOf(word: string): string {
  return [...word].sort().join('');
}
