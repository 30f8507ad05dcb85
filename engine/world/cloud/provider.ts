// The differences between the simulated cloud providers. All other behavior is
// shared.
// Upstream: each provider's own cloud-provider-* repository.

import type * as v1 from '../../machinery/api/v1.ts';

export interface Provider {
  /** The provider's name, which is also the URL scheme of its providerIDs. */
  readonly name: string;
  readonly region: string;
  /** True if a stopped VM continues to exist, false if it is deleted. */
  readonly keepsStopped: boolean;
  /** Returns the address of the load balancer with this number, from 1 to
   *  250. */
  ingressOf(number: number): v1.LoadBalancerIngress;
}
