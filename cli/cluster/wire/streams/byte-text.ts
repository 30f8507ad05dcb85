// Converts losslessly between bytes and the strings that simulated pipes and
// files hold. Valid UTF-8 is decoded normally. Any other byte is escaped as one
// of 128 private-use characters. If the input itself contains those characters,
// their bytes are escaped too.

import { isUtf8 } from 'node:buffer';

const ESCAPE = 0xf700;
const ESCAPES = /([\uf780-\uf7ff]+)/;

export function textOf(bytes: Buffer): string {
  const whole = bytes.toString();
  if (isUtf8(bytes) && !ESCAPES.test(whole)) return whole;
  const units = Buffer.alloc(bytes.length * 2);
  let end = 0;
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at]!;
    const length = lengthOf(first);
    const one = length > 1 && (bytes[at + 1] ?? 0) >> 6 === 0b10
      && isUtf8(bytes.subarray(at, at + length))
      ? bytes.toString('utf8', at, at + length) : '';
    if (one === '' || ESCAPES.test(one)) {
      end = units.writeUInt16LE(first < 0x80 ? first : ESCAPE + first, end);
      at += 1;
    } else {
      end += units.write(one, end, 'utf16le');
      at += length;
    }
  }
  return units.toString('utf16le', 0, end);
}

export function bytesOf(text: string): Buffer {
  const bytes = Buffer.alloc(Buffer.byteLength(text));
  let end = 0;
  text.split(ESCAPES).forEach((part, index) => {
    // Latin-1 writes each character's low byte, which is the escaped byte.
    end += bytes.write(part, end, index % 2 === 0 ? 'utf8' : 'latin1');
  });
  return bytes.subarray(0, end);
}

/** Returns the length of the UTF-8 sequence that starts with this byte. */
function lengthOf(first: number): number {
  return first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc0 ? 2 : 1;
}

/** Decodes a stream whose chunks may end in the middle of a character. */
export class TextReader {
  #rest: Buffer = Buffer.alloc(0);

  read(piece: Buffer): string {
    const bytes = Buffer.concat([this.#rest, piece]);
    const open = [1, 2, 3].find((back) =>
      lengthOf(bytes.at(-back) ?? 0) > back) ?? 0;
    this.#rest = bytes.subarray(bytes.length - open);
    return textOf(bytes.subarray(0, bytes.length - open));
  }

  end(): string {
    return textOf(this.#rest);
  }
}
