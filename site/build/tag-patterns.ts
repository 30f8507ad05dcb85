// Regular expressions that match component tags in a lesson's MDX source. A ">"
// inside a prop's quotes or braces does not end the tag.

/** Matches the contents of a {...} prop: plain text, quoted strings and one
 *  level of nested braces. */
export const BRACED = String.raw`(?:[^{}'"]|'[^']*'|"[^"]*"|\{[^{}]*\})*`;
/** Matches everything up to a tag's end. */
export const INSIDE = String.raw`(?:[^>"{]|"[^"]*"|\{${BRACED}\})*`;
