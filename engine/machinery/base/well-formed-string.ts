// Texts as they can be sent and stored, which is in UTF-8.
// Upstream: encoding/json, which puts the same sign in the place of half a
// surrogate pair.

/** The text without halves of surrogate pairs, which UTF-8 cannot hold. */
export function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\ufffd');
}
