// Reports which key the hidden seeds were derived from. Without this, a teacher
// could not tell from the results that the class's private key was not found.

import { keyId, PUBLIC_KEY } from '../exercise/seeds.ts';
import type { Graded } from './graded.ts';

export function keySentence(all: readonly Graded[]): string {
  // Ignore submissions that could not be graded, since they used no key.
  const ids = new Set(all.filter(({ verdict: { error } }) =>
    error?.kind !== 'grader').map(({ verdict }) => verdict.keyId));
  const [id] = ids;
  if (ids.size > 1) {
    return `The hidden seeds are of several keys: ${[...ids].join(', ')}.`;
  }
  return id === undefined || id === keyId(PUBLIC_KEY)
    ? 'The hidden seeds are of the public key.'
    : `The hidden seeds are of the class's own key, ${id}.`;
}
