// The IP addresses of the cluster's nodes and Pods.
// Upstream: the cluster's administrator chooses these addresses. They match the
// real cluster that the project's reference output was recorded on, where Pods
// use flannel's 10.244.0.0/16.

import { isInRange } from './address-range.ts';

/** The cluster's Pod CIDR, as in kube-proxy's --cluster-cidr. */
export const CLUSTER_CIDR = '10.244.0.0/16';
/** The address range that holds the Pod CIDRs of up to 8,192 nodes. The first
 *  255 nodes get Pod CIDRs within CLUSTER_CIDR. */
const POD_RANGES = '10.224.0.0/11';

/** The range of the container runtime's default bridge. It is the same on every
 *  node, and is not routable from other nodes. */
export const BRIDGE_CIDR = '10.88.0.0/16';

/** Returns the IP address of the node with this index, which starts at 1. */
export function nodeAddress(index: number): string {
  return `10.200.${1 + (index >> 8)}.${index & 255}`;
}

/** Returns the first three octets of the Pod CIDR with this index, such as
 *  '10.244.1'. */
export function podPrefix(index: number): string {
  return `10.${224 + (20 + (index >> 8)) % 32}.${index & 255}`;
}

/** Whether the address is in the range that nodes route to Pods. */
export function isPodAddress(ip: string): boolean {
  return isInRange(POD_RANGES, ip);
}

/** The prefix of the simulated network addresses at which nodes receive
 *  packets. */
export const ROUTE = 'route/';

/** Returns the simulated network address of the node that receives packets for
 *  `ip`. That node either has `ip` as its own address or has a Pod CIDR that
 *  contains `ip`. */
export function routeTo(ip: string): string {
  return ROUTE + (isPodAddress(ip) ? ip.slice(0, ip.lastIndexOf('.')) : ip);
}
