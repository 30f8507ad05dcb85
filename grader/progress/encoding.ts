// Detects the encoding of files that users save. Windows PowerShell's `>`
// writes UTF-16, and Notepad adds a byte order mark to UTF-8.

/** Returns the encoding of a JSON or source file. The first character is ASCII,
 *  so a zero byte next to it identifies UTF-16 without a byte order mark. */
export function encodingOf(
  bytes: ArrayLike<number>,
): 'utf-8' | 'utf-16le' | 'utf-16be' {
  const [first, second] = [bytes[0], bytes[1]];
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  if (first !== 0 && second === 0) return 'utf-16le';
  return first === 0 && second !== 0 ? 'utf-16be' : 'utf-8';
}
