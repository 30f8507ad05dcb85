// Reads a zip by its list of files, which stands at its end. Node's zlib does
// the unpacking. What a library would add is what nobody hands in; and here a
// file never unfolds to more than the list says, is held against its checksum,
// and keeps a name that an old Windows has written.

import { crc32, inflateRawSync } from 'node:zlib';
import { byName, utf8Of } from './folder.ts';
import type { Folder, SavedFile } from './folder.ts';
import { entriesOf, ZipError } from './zip-directory.ts';
import type { Entry } from './zip-directory.ts';

export { ZipError };

const LOCAL = 0x04034b50;
const LOCAL_BYTES = 30;

const ENCRYPTED = 1;
const STORED = 0;
const DEFLATED = 8;

interface Tree {
  readonly folders: Map<string, Tree>;
  readonly files: Map<string, SavedFile>;
}

/** The folder that was packed. ZipError. */
export function zipFolder(zip: Buffer): Folder {
  const root: Tree = { folders: new Map(), files: new Map() };
  for (const entry of entriesOf(zip)) {
    const path = pathOf(entry.name);
    const names = path.split(/[/\\]/).filter((name) => name !== '');
    // macOS adds what only macOS reads.
    if (names.length === 0 || names[0] === '__MACOSX') continue;
    // An empty folder may be somebody who has handed in nothing.
    const last = /[/\\]$/.test(path) ? undefined : names.pop();
    let tree = root;
    for (const name of names) {
      const next = tree.folders.get(name)
        ?? { folders: new Map(), files: new Map() };
      tree.folders.set(name, next);
      tree = next;
    }
    if (last !== undefined) tree.files.set(last, fileOf(zip, entry));
  }
  return folderOf(root);
}

function folderOf({ folders, files }: Tree): Folder {
  return {
    get folders() {
      return byName([...folders].map(([name, tree]) =>
        [name, folderOf(tree)]));
    },
    get files() { return byName([...files]); },
    // A packed link is a file that says where it leads.
    links: [],
  };
}

function fileOf(zip: Buffer, entry: Entry): SavedFile {
  const { flags, method, sum, packed, bytes, local, savedAt } = entry;
  return {
    bytes, savedAt,
    read() {
      if ((flags & ENCRYPTED) !== 0) {
        throw new ZipError('is locked by a password');
      }
      const data = unpacked(dataAt(zip, local, packed), method, bytes);
      if (data?.length === bytes && crc32(data) === sum) return data;
      throw new ZipError('is damaged in its zip, or packed in an unusual way');
    },
  };
}

function dataAt(zip: Buffer, local: number, packed: number): Buffer {
  if (local + LOCAL_BYTES > zip.length || zip.readUInt32LE(local) !== LOCAL) {
    throw new ZipError('is damaged in its zip');
  }
  const from = local + LOCAL_BYTES
    + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
  return zip.subarray(from, from + packed);
}

/** At most as many bytes as are listed. Undefined if it does not unfold. */
function unpacked(
  data: Buffer, method: number, bytes: number,
): Buffer | undefined {
  if (bytes === 0) return data.subarray(0, 0);
  if (method === STORED) return data;
  if (method !== DEFLATED) return undefined;
  try {
    return inflateRawSync(data, { maxOutputLength: bytes });
  } catch {
    return undefined;
  }
}

/** The upper half of code page 437, in which names were written before they
 *  were UTF-8. */
const OLD = 'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐'
  + '└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0';

function pathOf(bytes: Buffer): string {
  const text = utf8Of(bytes) ?? [...bytes].map((byte) => (
    byte < 128 ? String.fromCharCode(byte) : OLD[byte - 128]!)).join('');
  return text.normalize('NFC');
}
