// What somebody may have meant by a word that is not known, in a message.
import { nearWord } from '../../grader/base/did-you-mean.ts';

/** '; did you mean "list"?', or nothing if no known word is near. */
export function didYouMean(word: string, known: readonly string[]): string {
  const meant = nearWord(word, known);
  return meant === undefined ? '' : `; did you mean "${meant}"?`;
}
