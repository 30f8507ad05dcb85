// Error messages for unreadable submissions. Each is printed after the file's
// name.

import type { SavedFile } from './folder.ts';
import { ZipError } from './zip.ts';

/** A problem with a file's contents, as opposed to an operating system
 *  error. */
export class Unreadable extends Error {}

export function sentenceOf(error: unknown): string {
  if (error instanceof ZipError || error instanceof Unreadable) {
    return error.message;
  }
  return `cannot be read: ${(error as NodeJS.ErrnoException).code ?? error}`;
}

/** Reads a file. Throws `Unreadable` if it is larger than `bytesMax`. */
export function bytesOf(file: SavedFile, bytesMax: number): Buffer {
  if (file.bytes > bytesMax) {
    throw new Unreadable(`is larger than ${bytesMax} bytes`);
  }
  return Buffer.from(file.read());
}
