// The cloud provider's load balancers, and the nodes behind each of them.
// Upstream: a provider's network load balancers. Here, each load balancer has
// exactly one address.

import { badRequest } from '../../machinery/api/errors.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key, NodeName } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Provider } from './provider.ts';

/** The maximum number of load balancers per account, so that their IPs fit in a
 *  /24. */
const QUOTA = 250;

/** A node's state according to the load balancer's health checks. */
export interface Health {
  /** Whether the node passes the load balancer's health checks. Absent until
   *  the first check. */
  isHealthy?: boolean;
  /** The number of consecutive checks that have contradicted `isHealthy`. */
  doubts: number;
}

export interface Balancer {
  readonly service: Key;
  readonly ingress: v1.LoadBalancerIngress;
  readonly ports: readonly number[];
  /** The client CIDRs that are allowed to connect. Empty allows all. */
  readonly sourceRanges: readonly string[];
  /** True if a node counts as healthy only while it runs a ready endpoint
   *  (externalTrafficPolicy: Local). */
  readonly isLocal: boolean;
  targets: ReadonlyMap<NodeName, Health>;
}

export class Balancers {
  readonly #provider: Provider;
  /** Load balancers by Service UID, so a recreated Service gets a new one. */
  readonly #all = new Map<string, Balancer>();
  #lastNumber = 0;

  constructor(provider: Provider) {
    this.#provider = provider;
  }

  list(): readonly Balancer[] {
    return [...this.#all.values()];
  }

  of({ metadata }: v1.Service): Balancer | undefined {
    return this.#all.get(metadata.uid);
  }

  /** Finds the load balancer with this IP address or host name. */
  at(address: string): Balancer | undefined {
    return this.list().find(({ ingress }) => addressOf(ingress) === address);
  }

  /** Creates or updates a Service's load balancer. Throws an ApiError if the
   *  provider rejects the request. */
  ensure(service: v1.Service, nodes: readonly NodeName[]): Balancer {
    const { metadata, spec } = service;
    const old = this.of(service);
    const ingress = this.#ingressFor(spec.loadBalancerIP, old);
    if (!ingress.ip && spec.ports?.some(({ nodePort }) => !nodePort)) {
      throw badRequest('each port of a load balancer needs a node port');
    }
    const balancer = {
      service: keyOf(service), ingress,
      ports: spec.ports?.map(({ port }) => port) ?? [],
      sourceRanges: spec.loadBalancerSourceRanges?.map((r) => r.trim()) ?? [],
      isLocal: spec.healthCheckNodePort !== undefined,
      targets: targetsOf(nodes, old),
    };
    this.#all.set(metadata.uid, balancer);
    return balancer;
  }

  update(service: v1.Service, nodes: readonly NodeName[]): void {
    const balancer = this.of(service);
    if (balancer === undefined) throw badRequest('load balancer not found');
    balancer.targets = targetsOf(nodes, balancer);
  }

  remove({ metadata }: v1.Service): void {
    this.#all.delete(metadata.uid);
  }

  /** Allocates addresses round-robin, so that a released address is not reused
   *  immediately. */
  #ingressFor(
    wish: string | undefined,
    old: Balancer | undefined,
  ): v1.LoadBalancerIngress {
    if (old && (!wish || wish === old.ingress.ip)) return old.ingress;
    const taken = new Set(this.list().map(({ ingress }) => addressOf(ingress)));
    const provider = this.#provider;
    for (let step = 0; step < QUOTA; step += 1) {
      const number = (this.#lastNumber + step) % QUOTA + 1;
      const ingress = provider.ingressOf(number);
      if (taken.has(addressOf(ingress))) continue;
      if (wish && wish !== ingress.ip) continue;
      if (!wish) this.#lastNumber = number;
      return ingress;
    }
    if (!wish) throw badRequest(`quota of ${QUOTA} load balancers exceeded`);
    if (taken.has(wish)) throw badRequest(`loadBalancerIP ${wish} is in use`);
    const { ip } = provider.ingressOf(1);
    throw badRequest(ip === undefined
      ? `${provider.name} gives host names, and takes no loadBalancerIP`
      : `loadBalancerIP ${wish} is not of the range that begins with ${ip}`);
  }
}

/** Returns the nodes that receive new connections: the healthy ones, or all of
 *  them if none is healthy (failing open). */
export function nodesInUse({ targets }: Balancer): readonly NodeName[] {
  const all = [...targets.keys()];
  const healthy = all.filter((node) => targets.get(node)!.isHealthy);
  return healthy.length > 0 ? healthy : all;
}

function targetsOf(
  nodes: readonly NodeName[],
  old: Balancer | undefined,
): Balancer['targets'] {
  return new Map(nodes.map((node) =>
    [node, old?.targets.get(node) ?? { doubts: 0 }]));
}

function addressOf({ ip, hostname }: v1.LoadBalancerIngress): string {
  return ip ?? hostname ?? '';
}
