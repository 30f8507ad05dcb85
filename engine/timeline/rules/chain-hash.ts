// Hashes from which kube-proxy makes the names of its chains.
// Upstream: portProtoHash of pkg/proxy/iptables and hashAndTruncate of
// pkg/proxy/nftables. Same.

import { sha256 } from '../../machinery/formats/sha256.ts';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Gives the first `length` letters of a text's SHA-256 in base 32. */
export function chainHash(text: string, length: number): string {
  const bits = BigInt(`0x${sha256(text)}`);
  return Array.from({ length }, (_, at) =>
    BASE32[Number((bits >> BigInt(256 - 5 * (at + 1))) & 31n)]).join('');
}
