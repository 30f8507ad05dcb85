// Patterns for the tags of author components in a lesson's source. Props may
// hold a ">" within quotes or braces, which does not end the tag.

/** Matches the contents of a {...} prop: plain text, quoted strings and one
 *  level of nested braces. */
export const BRACED = String.raw`(?:[^{}'"]|'[^']*'|"[^"]*"|\{[^{}]*\})*`;
/** Matches everything up to a tag's end. */
export const INSIDE = String.raw`(?:[^>"{]|"[^"]*"|\{${BRACED}\})*`;
