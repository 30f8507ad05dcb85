// Splits the cluster CIDR into equal subnets and tracks which node owns each.
// Upstream: pkg/controller/nodeipam/ipam/cidrset. As in upstream, allocation
// continues after the last subnet handed out. This version also records each
// subnet's owner.

import { addressAt, addressRange, isRange }
  from '../../../machinery/packets/address-range.ts';
import type { AddressRange } from '../../../machinery/packets/address-range.ts';

export class CidrSet {
  readonly #whole: AddressRange;
  readonly #maskSize: number;
  /** Each node's CIDR. A CIDR that another client assigned may have any
   *  size. */
  readonly #owned = new Map<string, AddressRange>();
  /** The offset into the cluster CIDR at which the next search starts. */
  #next = 0;

  constructor(cidr: string, maskSize: number) {
    this.#whole = addressRange(cidr);
    this.#maskSize = maskSize;
  }

  /** Returns the node's CIDR, allocating a free one if needed. Returns
   *  undefined if none is left. */
  allocate(node: string): string | undefined {
    const owned = this.#owned.get(node);
    if (owned !== undefined) return owned.text;
    const first = this.#next;
    do {
      const part = addressRange(
        `${addressAt(this.#whole, this.#next)}/${this.#maskSize}`);
      this.#next = (this.#next + part.size) % this.#whole.size;
      if (this.#isTaken(part)) continue;
      this.#owned.set(node, part);
      return part.text;
    } while (this.#next !== first);
    return undefined;
  }

  occupy(node: string, cidr: string): void {
    if (isRange(cidr)) this.#owned.set(node, addressRange(cidr));
    else this.release(node);
  }

  release(node: string): void {
    this.#owned.delete(node);
  }

  #isTaken({ network, size }: AddressRange): boolean {
    for (const other of this.#owned.values()) {
      const isApart = other.network + other.size <= network
        || network + size <= other.network;
      if (!isApart) return true;
    }
    return false;
  }
}
