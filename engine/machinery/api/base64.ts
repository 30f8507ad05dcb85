// Base64 encoding of strings. Upstream: encoding/base64. Here, the decoded
// bytes are read as UTF-8, so that a Secret's value can be printed.

import { wellFormed } from '../base/well-formed-string.ts';

const DIGITS
  = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Encodes a string as UTF-8 bytes. */
export function utf8(text: string): readonly number[] {
  const escaped = encodeURIComponent(wellFormed(text));
  const parts = escaped.match(/%[\dA-F]{2}|[^%]/g) ?? [];
  return parts.map((part) => (part.length === 1
    ? part.charCodeAt(0) : Number(`0x${part.slice(1)}`)));
}

export function toBase64(text: string): string {
  const bytes = utf8(text);
  let written = '';
  for (let at = 0; at < bytes.length; at += 3) {
    const [a = 0, b = 0, c = 0] = bytes.slice(at, at + 3);
    const bits = (a << 16) | (b << 8) | c;
    written += [18, 12, 6, 0].map((by) => DIGITS[(bits >> by) & 63]).join('');
  }
  const missing = (3 - bytes.length % 3) % 3;
  return written.slice(0, written.length - missing) + '='.repeat(missing);
}

export function fromBase64(text: string): string {
  const bytes: number[] = [];
  let bits = 0;
  let count = 0;
  for (const character of text.replace(/[=\s]/g, '')) {
    bits = ((bits << 6) | DIGITS.indexOf(character)) & 0xffff;
    count += 6;
    if (count < 8) continue;
    count -= 8;
    bytes.push((bits >> count) & 0xff);
  }
  const escaped = bytes.map((byte) => `%${byte.toString(16).padStart(2, '0')}`);
  try {
    return decodeURIComponent(escaped.join(''));
  } catch {
    // The bytes are not valid UTF-8, so map each byte to one character.
    return String.fromCharCode(...bytes);
  }
}
