// Makes strings safe to encode as UTF-8, in which they are sent and stored.
// Upstream: encoding/json, which replaces a lone surrogate with the same
// character.

/** Replaces lone surrogates, which UTF-8 cannot represent, with U+FFFD. */
export function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\ufffd');
}
