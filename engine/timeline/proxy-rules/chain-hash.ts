// Computes the hashes that kube-proxy uses in its chain names.
// Upstream: portProtoHash of pkg/proxy/iptables and hashAndTruncate of
// pkg/proxy/nftables. The hashes match upstream's.

import { sha256 } from '../../machinery/formats/sha256.ts';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Returns the first `length` characters of a string's SHA-256 hash in
 *  base32. */
export function chainHash(text: string, length: number): string {
  const bits = BigInt(`0x${sha256(text)}`);
  return Array.from({ length }, (_, at) =>
    BASE32[Number((bits >> BigInt(256 - 5 * (at + 1))) & 31n)]).join('');
}
