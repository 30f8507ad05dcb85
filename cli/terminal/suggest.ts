// Suggests a correction for a mistyped word in an error message.
import { nearWord } from '../../grader/base/did-you-mean.ts';

/** Returns a suffix such as '; did you mean "list"?', or '' if no word is
 *  close. */
export function didYouMean(word: string, known: readonly string[]): string {
  const meant = nearWord(word, known);
  return meant === undefined ? '' : `; did you mean "${meant}"?`;
}
