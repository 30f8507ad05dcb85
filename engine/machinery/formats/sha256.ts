// SHA-256 of a text, in hexadecimal digits.
// Upstream: crypto/sha256 (FIPS 180-4). Same; written here because the hosts'
// own are asynchronous, and the engine waits for nobody.

import { utf8 } from '../api/base64.ts';
import { hexText } from '../../kernel/hex.ts';

/** The first 32 bits of the fractions of square and cube roots of the first
 *  primes: the state to begin with, and a number for each round. */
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

/** Exact in every host, as Math's roots are not. */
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

/** The bytes, a one, zeros, and their number in bits, in blocks of 16 words. */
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
