// Extracts code from a text that may also contain prose: Markdown notes, an
// email or a .txt file.

/** Matches an `export` statement, which distinguishes an answer from a note. */
const EXPORT = new RegExp('^[ \\t]*export[ \\t]+(?:(?:default|async)[ \\t]+)*'
  + '(?:function|const|let|class|\\{)', 'm');
const FENCED = /^(`{3,}|~{3,})[^\n`]*\n([\s\S]*?\n)\1[`~]*[ \t]*$/gm;
/** Matches the start of a program: a comment, a directive or a keyword. */
const BEGIN = new RegExp('^\\s*(?:\\/[/*]|[\'"]use |(?:import|export|const|let|'
  + 'class|function|async|type|interface)\\b)');

/** Extracts the fenced code from a source file that was saved with prose around
 *  it, such as a chat reply. Returns undefined if there is none. */
export function fencedIn(text: string): string | undefined {
  const code = BEGIN.test(text) ? text : programIn(text);
  return code === text ? undefined : code;
}

/** Matches the extensions of JavaScript and TypeScript files. */
export const PROGRAMS = /\.[cm]?[jt]sx?$/i;
export const TEXTS = /\.(?:txt|md|markdown|text)$/i;

/** Returns the program in a text, or undefined if there is none or it cannot be
 *  separated from the prose. */
export function programIn(text: string): string | undefined {
  const fenced = [...text.matchAll(FENCED)].map(([, , code]) => code!)
    .filter((code) => EXPORT.test(code));
  if (fenced.length > 0) return fenced.length === 1 ? fenced[0] : undefined;
  return EXPORT.test(text) && BEGIN.test(text) ? text : undefined;
}
