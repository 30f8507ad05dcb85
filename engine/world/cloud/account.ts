// The cluster's cloud account, with its VMs, load balancers and routes. This
// state is kept outside the cloud API component, so it survives API outages.
// Upstream: a cloud project with a single private network.

import type { Route }
  from '../../control-plane/cloud-controller-manager/cloud-provider.ts';
import { badRequest } from '../../machinery/api/errors.ts';
import type { NodeName } from '../../machinery/api/meta.ts';
import { Balancers } from './load-balancers.ts';
import { Instances } from './instances.ts';
import type { Provider } from './provider.ts';

export class Account {
  readonly provider: Provider;
  readonly instances: Instances;
  readonly balancers: Balancers;
  /** The route table, which maps each destination CIDR to a node. */
  readonly #routes = new Map<string, NodeName>();

  constructor(provider: Provider) {
    this.provider = provider;
    this.instances = new Instances(provider);
    this.balancers = new Balancers(provider);
  }

  listRoutes(): Route[] {
    return [...this.#routes].map(([destinationCIDR, targetNode]) => ({
      targetNode, destinationCIDR,
      ...!this.instances.find(targetNode) && { blackhole: true },
    }));
  }

  /** Adds a route. Throws an ApiError if the VM does not exist or the CIDR is
   *  routed to another node. */
  createRoute({ targetNode, destinationCIDR }: Route): void {
    if (!this.instances.find(targetNode)) {
      throw badRequest('instance not found');
    }
    if ((this.#routes.get(destinationCIDR) ?? targetNode) !== targetNode) {
      throw badRequest(`a route to ${destinationCIDR} exists already`);
    }
    this.#routes.set(destinationCIDR, targetNode);
  }

  deleteRoute({ targetNode, destinationCIDR }: Route): void {
    if (this.#routes.get(destinationCIDR) !== targetNode) return;
    this.#routes.delete(destinationCIDR);
  }

  hasRoute(cidr: string): boolean {
    return this.#routes.has(cidr);
  }
}
