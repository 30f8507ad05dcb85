// Netfilter, as far as kube-proxy needs it of its node's kernel: the interface,
// and a stub over messages.
// Upstream: pkg/util/iptables (iptables-restore) and sigs.k8s.io/knftables.

import type { Call } from '../../kernel/call.ts';
import type { Network } from '../../machinery/contract/component.ts';
import type { ProxyMode, RuleChange } from '../../machinery/packets/rules.ts';

export interface Netfilter {
  /** Makes all changes at once. Answers false, and makes none, if the change is
   *  partial and the kernel has lost the table that it builds on. */
  commit(change: RuleChange): Call<boolean>;
  /** Tells whether the kernel still has the table of the last full change. */
  hasRules(mode: ProxyMode): Call<boolean>;
}

/** `address` is where the node's kernel takes rules. */
export function netfilterOver(network: Network, address: string): Netfilter {
  const commit = (change: RuleChange): Call<boolean> =>
    network.call(address, change) as Call<boolean>;
  return {
    commit,
    hasRules: (mode) => commit({ mode, isFull: false, put: [], remove: [] }),
  };
}
