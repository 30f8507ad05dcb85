// What somebody may have meant by a word that is not known.
import { closestMatch } from 'leven';

/** The known word that is nearest to this one; undefined if none is near. */
export function nearWord(
  word: string, known: readonly string[],
): string | undefined {
  const typed = word.toLowerCase();
  // A third of the letters may be wrong.
  const maxDistance = typed.length < 3
    ? 1 : Math.max(2, Math.floor(typed.length / 3));
  return known.find((each) => lettersOf(each) === lettersOf(typed))
    ?? closestMatch(typed, known, { maxDistance })
    ?? (typed.length < 3 ? undefined
      : known.find((each) => each.startsWith(typed)));
}

/** Who types fast has all letters, and two of them in each other's place. */
function lettersOf(word: string): string {
  return [...word].sort().join('');
}
