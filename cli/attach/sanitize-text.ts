/** Makes untrusted text safe to print: one line, with no control characters. */
export function plainText(words: string): string {
  return words.replace(/\s+/g, ' ').replace(/\p{C}/gu, '').trim();
}
