// Makes strings safe to encode as UTF-8, the encoding used to send and store
// them.
// Upstream: encoding/json, which also replaces a lone surrogate with U+FFFD.

/** Replaces lone surrogates, which UTF-8 cannot represent, with U+FFFD. */
export function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\ufffd');
}
