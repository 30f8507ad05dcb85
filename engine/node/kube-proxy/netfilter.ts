// The netfilter interface that kube-proxy uses to program its node's Linux
// kernel, and a client that implements it over the simulated network.
// Upstream: pkg/util/iptables (iptables-restore) and sigs.k8s.io/knftables.

import type { Call } from '../../kernel/call.ts';
import type { Network } from '../../machinery/contract/component.ts';
import type { ProxyMode, RuleChange }
  from '../../machinery/packets/service-rules.ts';

export interface Netfilter {
  /** Applies all changes atomically. Returns false and applies nothing if this
   *  is a partial update and the table has been flushed. */
  commit(change: RuleChange): Call<boolean>;
  /** Returns whether the table from the last full update is still installed. */
  hasRules(mode: ProxyMode): Call<boolean>;
}

/** Creates a Netfilter client that sends rule changes to the node at
 *  `address`. */
export function netfilterOver(network: Network, address: string): Netfilter {
  const commit = (change: RuleChange): Call<boolean> =>
    network.call(address, change) as Call<boolean>;
  return {
    commit,
    hasRules: (mode) => commit({ mode, isFull: false, put: [], remove: [] }),
  };
}
