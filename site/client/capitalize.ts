/** The words as a sentence begins with them. */
export function capital(words: string): string {
  // etcd has no capital, also at a sentence's beginning.
  if (words.startsWith('etcd')) return words;
  return words.charAt(0).toUpperCase() + words.slice(1);
}
