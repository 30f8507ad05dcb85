// Detects a submitted file that accidentally holds something other than plain
// source code: a Markdown code fence, a saved web page, or an RTF document.

const KINDS: readonly (readonly [begin: RegExp, words: string])[] = [
  [/^\s*(?=```)/,
    'this begins with a fence of Markdown: delete the lines with ```'],
  [/^\s*(?=<(?:!doctype\s+html|html)\b)/i,
    'this is a web page and not the file that it shows: download the file '
      + 'itself, or copy its text'],
  [/^\s*(?=\{\\rtf)/,
    'this is a document of a word processor (RTF): save it as plain text'],
];

/** If a submitted file is fenced Markdown, a web page or RTF instead of source
 *  code, returns an error message and its offset. */
export function otherText(
  text: string,
): { readonly message: string; readonly start: number } | undefined {
  for (const [begin, message] of KINDS) {
    const found = begin.exec(text);
    if (found !== null) return { message, start: found[0].length };
  }
  return undefined;
}
