// A read-only view of submitted folders and files, on disk or in a zip.
// Submissions are untrusted, so symlinks are not followed and dotfiles are
// ignored.

import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import type { Dirent } from 'node:fs';
import { normalize, sep } from 'node:path';

export interface SavedFile {
  readonly bytes: number;
  /** The modification time in ms, by the clock of the computer that saved the
   *  file, or 0 if unknown. */
  readonly savedAt: number;
  /** The path on disk. A file in a zip has none. */
  readonly path?: string;
  /** Returns the contents. Throws an error with a readable message on
   *  failure. */
  read(): Uint8Array;
}

/** A folder's entries, keyed and sorted by name. */
export interface Folder {
  readonly folders: ReadonlyMap<string, Folder>;
  readonly files: ReadonlyMap<string, SavedFile>;
  readonly links: readonly string[];
}

/** A folder on disk, read lazily. An unreadable folder appears empty. */
export class DiskFolder implements Folder {
  readonly #path: Buffer;
  #entries: readonly Dirent<Buffer>[] | undefined;

  /** The path is kept as bytes, because a file name may not be valid text. */
  constructor(path: Buffer | string) {
    this.#path = typeof path === 'string' ? Buffer.from(path) : path;
  }

  get folders(): ReadonlyMap<string, Folder> {
    return this.#named((entry) => entry.isDirectory(),
      (path) => new DiskFolder(path));
  }

  get files(): ReadonlyMap<string, SavedFile> {
    return this.#named((entry) => entry.isFile(), (path) => ({
      path: normalize(path.toString('utf8')),
      get bytes() { return lstatSync(path).size; },
      get savedAt() { return lstatSync(path).mtimeMs; },
      read: () => readFileSync(path),
    }));
  }

  get links(): readonly string[] {
    return [...this.#named((entry) => entry.isSymbolicLink(), () => 0).keys()];
  }

  #named<T>(
    isMeant: (entry: Dirent<Buffer>) => boolean,
    make: (path: Buffer) => T,
  ): ReadonlyMap<string, T> {
    return byName(this.#all().filter(isMeant).map(({ name }) => [
      nameOf(name), make(Buffer.concat([this.#path, Buffer.from(sep), name])),
    ]));
  }

  #all(): readonly Dirent<Buffer>[] {
    this.#entries ??= entriesOf(this.#path);
    return this.#entries;
  }
}

function entriesOf(path: Buffer): readonly Dirent<Buffer>[] {
  try {
    return readdirSync(path, { withFileTypes: true, encoding: 'buffer' });
  } catch {
    return [];
  }
}

/** Builds a sorted map without dotfiles. Duplicate names get a number, which is
 *  needed because two encodings can decode to the same name. */
export function byName<T>(
  entries: readonly (readonly [string, T])[],
): ReadonlyMap<string, T> {
  const named = new Map<string, T>();
  for (const [name, value] of entries) {
    if (name.startsWith('.')) continue;
    let free = name;
    for (let count = 2; named.has(free); count += 1) {
      free = `${name} (${count})`;
    }
    named.set(free, value);
  }
  return new Map([...named].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Decodes a file name as UTF-8, or else Windows-1252. Normalizes it to NFC,
 *  because macOS stores accents as separate characters. */
function nameOf(bytes: Uint8Array): string {
  return (utf8Of(bytes) ?? new TextDecoder('windows-1252').decode(bytes))
    .normalize('NFC');
}

/** Decodes UTF-8, or returns undefined if the bytes are not valid UTF-8. */
export function utf8Of(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
