// Computes the SHA-256 hash of a string, in hexadecimal.
// Upstream: crypto/sha256 (FIPS 180-4). It is implemented here because Web
// Crypto is asynchronous and the engine has to be synchronous.

import { utf8 } from '../api/base64.ts';
import { hexText } from '../../kernel/hex.ts';

/** The initial state and the round constants: the first 32 fractional bits of
 *  the square and cube roots of the first primes. */
const { begin: BEGIN, rounds: ROUNDS } = constants();

function constants(): { readonly begin: number[]; readonly rounds: number[] } {
  const begin: number[] = [];
  const rounds: number[] = [];
  for (let candidate = 2; rounds.length < 64; candidate += 1) {
    let isPrime = true;
    for (let by = 2; by * by <= candidate; by += 1) {
      if (candidate % by === 0) isPrime = false;
    }
    if (!isPrime) continue;
    if (begin.length < 8) begin.push(rootBits(candidate, 2));
    rounds.push(rootBits(candidate, 3));
  }
  return { begin, rounds };
}

/** Uses integers, because Math.sqrt and Math.cbrt can differ between
 *  runtimes. */
function rootBits(value: number, degree: 2 | 3): number {
  const most = BigInt(value) << BigInt(32 * degree);
  let root = 0n;
  for (let bit = 1n << 37n; bit > 0n; bit >>= 1n) {
    const next = root | bit;
    if (next * next * (degree === 3 ? next : 1n) <= most) root = next;
  }
  return Number(BigInt.asIntN(32, root));
}

export function sha256(text: string): string {
  const words = padded(utf8(text));
  const state = new Int32Array(BEGIN);
  for (let at = 0; at < words.length; at += 16) {
    mix(state, words.subarray(at, at + 16));
  }
  return hexText([...state]);
}

/** Pads the message with a one bit, zeros and its length in bits, to fill
 *  blocks of 16 words. */
function padded(bytes: readonly number[]): Int32Array {
  const words = new Int32Array((((bytes.length + 8) >> 6) + 1) * 16);
  [...bytes, 0x80].forEach((byte, index) => {
    words[index >> 2]! |= byte << (24 - 8 * (index & 3));
  });
  words[words.length - 1] = bytes.length * 8;
  return words;
}

const turned = (word: number, by: number): number =>
  (word >>> by) | (word << (32 - by));

function mix(state: Int32Array, block: Int32Array): void {
  const words = new Int32Array(64);
  words.set(block);
  for (let i = 16; i < 64; i += 1) {
    const near = words[i - 2]!;
    const far = words[i - 15]!;
    words[i] = words[i - 16]! + words[i - 7]!
      + (turned(far, 7) ^ turned(far, 18) ^ (far >>> 3))
      + (turned(near, 17) ^ turned(near, 19) ^ (near >>> 10));
  }
  let [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0, g = 0, h = 0] = state;
  for (let i = 0; i < 64; i += 1) {
    const first = (h + (turned(e, 6) ^ turned(e, 11) ^ turned(e, 25))
      + ((e & f) ^ (~e & g)) + ROUNDS[i]! + words[i]!) | 0;
    const second = (turned(a, 2) ^ turned(a, 13) ^ turned(a, 22))
      + ((a & b) ^ (a & c) ^ (b & c));
    [h, g, f, e, d, c, b, a]
      = [g, f, e, (d + first) | 0, c, b, a, (first + second) | 0];
  }
  [a, b, c, d, e, f, g, h].forEach((word, i) => { state[i]! += word; });
}
