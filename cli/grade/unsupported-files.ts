// Recognizes files that may contain an answer but that the grader cannot open.

const DOCUMENT = /\.(?:docx?|odt|rtf|pages)$/i;

/** Advice to the teacher on each kind of file, by file name pattern. */
const WAYS: readonly (readonly [RegExp, string])[] = [
  [/\.(?:rar|7z|tar|tgz|gz|xz|bz2)$/i, 'unpack it'],
  [/\.msg$|^winmail\.dat$/i, 'save the mail as .eml'],
  [DOCUMENT, 'save the code in it as a .ts file'],
  [/^(?:text|onlinetext)\.html?$/i, 'it was typed into a text field, so ask '
    + 'for a file'],
];

/** Returns a message such as 'lab.rar cannot be opened: unpack it', or
 *  undefined if the file is not of an unsupported kind. */
export function whyClosed(name: string): string | undefined {
  const [, way] = WAYS.find(([form]) => form.test(name)) ?? [];
  return way === undefined ? undefined : `${name} cannot be opened: ${way}`;
}

export function isDocument(name: string): boolean {
  return DOCUMENT.test(name);
}
