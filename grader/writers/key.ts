// Whose hidden seeds a class was judged on. Nothing else in its results shows
// that a key of its own was not found.

import { keyId, PUBLIC_KEY } from '../exercise/seeds.ts';
import type { Graded } from './graded.ts';

export function keySentence(all: readonly Graded[]): string {
  // Whoever was not judged has met no key.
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
