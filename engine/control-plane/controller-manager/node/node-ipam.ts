// The node IPAM controller: assigns each Node a /24 Pod CIDR from the cluster
// CIDR.
// Upstream: pkg/controller/nodeipam/ipam (range_allocator.go, cidrset). The
// allocation order, the patch and the Events match upstream's. In this
// simulator, the cluster CIDR and mask size are fixed. If patching a Node
// fails, the Node is offered the same CIDR again, whereas upstream releases or
// leaks that CIDR.

import type { Process } from '../../../kernel/process.ts';
import { isApiError, isNotFound } from '../../../machinery/api/errors.ts';
import type { Key } from '../../../machinery/api/meta.ts';
import { nodes } from '../../../machinery/api/resource.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import type { Component, ComponentContext }
  from '../../../machinery/contract/component.ts';
import type { Informer } from '../../../machinery/cache/informer.ts';
import { CLUSTER_CIDR } from '../../../machinery/packets/addresses.ts';
import { CidrSet } from './cidr-set.ts';

const WORKERS = 30;
/** Default of upstream's --node-cidr-mask-size. */
const MASK_SIZE = 24;

export const nodeIpamController: Component = (ctx) => {
  new RangeAllocator(ctx).start();
};

class RangeAllocator {
  readonly #ctx: ComponentContext;
  readonly #nodes: Informer<v1.Node>;
  /** The allocated CIDRs. They are held only in memory, and are rebuilt from
   *  the Nodes after a restart. */
  readonly #ranges = new CidrSet(CLUSTER_CIDR, MASK_SIZE);

  constructor(ctx: ComponentContext) {
    this.#ctx = ctx;
    this.#nodes = ctx.informer(nodes);
  }

  /** Starts the controller. Workers run only after the initial list, so they
   *  know every CIDR in use. */
  start(): void {
    const queue = this.#ctx.queue('cidrallocator_node');
    const see = ({ metadata, spec }: v1.Node): void => {
      const cidr = spec.podCIDRs?.[0];
      if (cidr === undefined) queue.add(metadata.name);
      else this.#ranges.occupy(metadata.name, cidr);
    };
    this.#nodes.onAdd(see);
    this.#nodes.onUpdate((_before, node) => see(node));
    this.#nodes.onDelete(({ metadata }) => this.#ranges.release(metadata.name));
    this.#ctx.reconcile(queue, WORKERS, (name) => this.#allocate(name));
  }

  // #region allocate
  /** Assigns the next free CIDR to a Node that has none. */
  *#allocate(name: Key): Process {
    const node = this.#nodes.get(name);
    if (node === undefined || node.spec.podCIDRs?.length) return;
    const podCIDR = this.#ranges.allocate(name);
    if (podCIDR === undefined) {
      this.#tell(node, 'CIDRNotAvailable');
      throw new Error('CIDR allocation failed; there are no remaining CIDRs '
        + 'left to allocate in the accepted range');
    }
    try {
      yield* this.#ctx.client.nodes.patch(name, {
        strategic: { spec: { podCIDR, podCIDRs: [podCIDR] } },
      });
    } catch (error) {
      if (isNotFound(error)) return;
      if (isApiError(error)) this.#tell(node, 'CIDRAssignmentFailed');
      throw error;
    }
  }
  // #endregion allocate

  #tell(node: v1.Node, reason: string): void {
    this.#ctx.client.events.event(node, 'Normal', reason,
      `Node ${node.metadata.name} status is now: ${reason}`);
  }
}
