// Firewall of a node's kernel, as the agent needs it: the interface, and a stub
// over messages.
// Upstream: iptables-restore and ipset, or the maps of an eBPF program.

import type { Call } from '../../kernel/call.ts';
import type { Network } from '../../machinery/contract/component.ts';
import type { PodFilter } from '../../machinery/packets/filters.ts';

export interface Firewall {
  /** Replaces all filters at once. From the first call on, a Pod without a
   *  filter is cut off. */
  replace(filters: readonly PodFilter[]): Call<null>;
}

/** `address` is where the node's kernel takes filters. */
export function firewallOver(network: Network, address: string): Firewall {
  return {
    replace: (filters) => network.call(address, filters) as Call<null>,
  };
}
