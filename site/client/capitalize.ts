/** Capitalizes text for use at the start of a sentence. */
export function capital(words: string): string {
  // "etcd" stays lowercase even at the start of a sentence.
  if (words.startsWith('etcd')) return words;
  return words.charAt(0).toUpperCase() + words.slice(1);
}
