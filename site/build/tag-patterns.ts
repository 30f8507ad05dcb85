// Patterns for the tags of author components in a lesson's source. Props may
// hold a ">" within quotes or braces, which does not end the tag.

/** Matches what stands in braces: text, strings, and an object. */
export const BRACED = String.raw`(?:[^{}'"]|'[^']*'|"[^"]*"|\{[^{}]*\})*`;
/** Matches everything up to a tag's end. */
export const INSIDE = String.raw`(?:[^>"{]|"[^"]*"|\{${BRACED}\})*`;
