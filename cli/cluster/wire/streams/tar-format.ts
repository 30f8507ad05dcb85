// Reads and writes tar headers: POSIX ustar, plus GNU and PAX long names.
// kubectl uses Go's archive/tar, which writes all three formats.

import { bytesOf, textOf } from './byte-text.ts';

export const BLOCK = 512;
const NAME_BYTES = 100;

/** The typeflag character of each entry type. */
export const TYPES = {
  file: '0', hardLink: '1', link: '2', directory: '5',
  longLink: 'K', longName: 'L', records: 'x',
} as const;

export interface Header {
  readonly name: string;
  readonly type: string;
  readonly mode: number;
  readonly size: number;
  /** The modification time, as Unix time in seconds. */
  readonly time: number;
  /** The path that a link points to. */
  readonly target: string;
}

export function padded(size: number): number {
  return Math.ceil(size / BLOCK) * BLOCK;
}

/** Parses a header block. Returns undefined if it is invalid. */
export function readHeader(block: Buffer): Header | undefined {
  const text = (at: number, length: number): string =>
    textOf(block.subarray(at, at + length)).split('\0')[0]!;
  const number = (at: number, length: number): number =>
    parseInt(text(at, length), 8) || 0;
  if (number(148, 8) !== checksumOf(block) || number(124, 12) < 0) {
    return undefined;
  }
  // A GNU header's magic is 'ustar' plus spaces, and it has no prefix field.
  const prefix = text(257, 6) === 'ustar' ? text(345, 155) : '';
  return {
    name: (prefix && `${prefix}/`) + text(0, NAME_BYTES),
    type: text(156, 1) || TYPES.file,
    mode: number(100, 8), size: number(124, 12), time: number(136, 12),
    target: text(157, NAME_BYTES),
  };
}

/** Parses a GNU or PAX extension entry, which overrides fields of the next
 *  entry. Returns undefined for an ordinary entry. */
export function readExtension(
  { type }: Header,
  content: Buffer,
): Partial<Header> | undefined {
  const text = textOf(content).replace(/\0+$/, '');
  if (type === TYPES.longName) return { name: text };
  if (type === TYPES.longLink) return { target: text };
  if (type !== TYPES.records) return undefined;
  const name = /^\d+ path=(.*)$/m.exec(text)?.[1];
  const target = /^\d+ linkpath=(.*)$/m.exec(text)?.[1];
  return { ...name && { name }, ...target && { target } };
}

export function writeEntry(
  header: Omit<Header, 'size'>,
  content: Buffer,
): Buffer {
  const long = (type: string, text: string): Buffer[] => (
    bytesOf(text).length <= NAME_BYTES ? [] : [writeEntry(
      { ...header, type, name: '././@LongLink', target: '' },
      bytesOf(`${text}\0`))]);
  const blocks = Buffer.alloc(BLOCK + padded(content.length));
  const octal = (value: number, at: number, length: number): number =>
    blocks.write(value.toString(8).padStart(length - 1, '0'), at);
  bytesOf(header.name).copy(blocks, 0, 0, NAME_BYTES);
  octal(header.mode, 100, 8);
  octal(0, 108, 8);
  octal(0, 116, 8);
  octal(content.length, 124, 12);
  octal(header.time, 136, 12);
  blocks.write(header.type, 156);
  bytesOf(header.target).copy(blocks, 157, 0, NAME_BYTES);
  blocks.write('ustar  ', 257);
  octal(checksumOf(blocks), 148, 8);
  content.copy(blocks, BLOCK);
  return Buffer.concat([
    ...long(TYPES.longName, header.name),
    ...long(TYPES.longLink, header.target), blocks,
  ]);
}

/** Sums a header's bytes, counting the checksum field as spaces. */
function checksumOf(block: Buffer): number {
  return block.subarray(0, BLOCK).reduce((sum, byte, at) =>
    sum + (at >= 148 && at < 156 ? 0x20 : byte), 0);
}
