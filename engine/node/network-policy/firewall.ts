// The interface through which the NetworkPolicy agent programs its node's
// firewall, and a client that implements it over the simulated network.
// Upstream: iptables-restore and ipset, or the maps of an eBPF program.

import type { Call } from '../../kernel/call.ts';
import type { Network } from '../../machinery/contract/component.ts';
import type { PodFilter }
  from '../../machinery/packets/network-policy-filters.ts';

export interface Firewall {
  /** Replaces all filters atomically. After the first call, all traffic is
   *  blocked for a Pod that has no filter. */
  replace(filters: readonly PodFilter[]): Call<null>;
}

/** Creates a Firewall client that sends filters to the node at `address`. */
export function firewallOver(network: Network, address: string): Firewall {
  return {
    replace: (filters) => network.call(address, filters) as Call<null>,
  };
}
