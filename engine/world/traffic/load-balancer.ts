// Models the load balancer in front of the cluster. It picks the address and
// node through which a simulated user reaches a Service, using the nodes
// round-robin.
// Upstream: a load balancer in front of the nodes, and a route to the Service
// CIDR. In a cluster without a cloud provider, this load balancer knows
// immediately which nodes respond. A real one needs several failed health
// checks.

import type { LocalCapability } from '../../kernel/instance.ts';
import type { Micros } from '../../kernel/time.ts';
import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import { isEndpointReady, serviceOf }
  from '../../machinery/api/endpoint-slice.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { isAddress, isInRange }
  from '../../machinery/packets/address-range.ts';
import type { GivesUpHop } from '../../machinery/packets/trace-hops.ts';
import type { StoredState } from '../../machinery/contract/stored-state.ts';
import { ingressAddress } from './ingress-address.ts';
import type { TrafficRequest } from './request.ts';

/** The state that the load balancer uses for routing. This is the cluster's
 *  actual state, regardless of what any component has observed. */
export interface ClusterView {
  readonly state: StoredState;
  /** Returns the names of all machines, in the order in which they were
   *  added. */
  machines(): readonly string[];
  /** Returns whether a machine is marked as excluded from load balancers. */
  isExcluded?(machine: string): boolean;
  addressOf(machine: string): string;
  /** Finds the cloud load balancer with this IP address or host name. */
  balancerAt?(address: string): CloudBalancer | undefined;
  /** Returns whether packets from outside the cluster can reach the machine. */
  answers(machine: string): boolean;
}

export interface CloudBalancer {
  /** The load balancer's IP address or host name. */
  readonly address: string;
  readonly service: Key;
  readonly ports: readonly number[];
  /** The client CIDRs that are allowed to connect. Empty allows all. */
  readonly sourceRanges: readonly string[];
  /** The nodes that the load balancer sends connections to, whether or not they
   *  respond. */
  readonly nodes: readonly string[];
}

/** The node and address through which a new connection enters the cluster. */
export interface EntryPoint {
  readonly node: string;
  /** The address that an external user connects to, or the name that a client
   *  Pod resolves. */
  readonly host: string;
  readonly port: number;
  /** The address of the cloud load balancer that chose the node, if any. */
  readonly balancer?: string;
}

export interface FrontendRequest extends TrafficRequest {
  /** The IP address of the external client. */
  readonly source?: string;
  /** True if the client can resolve only load balancer host names, not Ingress
   *  hosts. */
  readonly knowsNoIngress?: true;
}

export type EntryResult = EntryPoint | GivesUpHop['why'];

const HTTP = 80;
const HTTPS = 443;

export class Frontend implements LocalCapability {
  readonly #sight: ClusterView;
  /** The index of the node or Pod that each simulated user was last sent to,
   *  for round-robin selection. */
  readonly #last = new Map<string, number>();

  constructor(sight: ClusterView) {
    this.#sight = sight;
  }

  call(request: unknown): { value: EntryResult; after: Micros } {
    return { value: this.#doorFor(request as FrontendRequest), after: 0 };
  }

  send(): void {}

  #doorFor(request: FrontendRequest): EntryResult {
    const { to, host, port = request.isTls ? HTTPS : HTTP } = request;
    if (to === undefined) return this.#doorTo(request, host!, Number(port));
    const service = this.#sight.state.get('services', to) as
      v1.Service | undefined;
    if (service === undefined) return 'no service';
    const { ports = [], clusterIP = '' } = service.spec;
    const found = request.port === undefined ? ports[0]
      : ports.find((each) => each.port === port || each.name === port);
    if (found === undefined && typeof port === 'string') return 'no port';
    const asked = found ?? { port: Number(port) };
    if (!isAddress(clusterIP)) return this.#doorToPod(request, asked);
    return request.fromPod === undefined
      ? this.#doorFromOutside(request, service, asked)
      : this.#doorTo(request, nameFor(request), asked.port);
  }

  #doorTo(request: FrontendRequest, host: string, port: number): EntryResult {
    const { fromPod } = request;
    if (fromPod === undefined) {
      const balancer = this.#sight.balancerAt?.(host.toLowerCase());
      if (balancer) return this.#doorThrough(request, balancer, port);
      if (!isAddress(host)) return this.#doorToName(request, host, port);
      // A packet addressed to a node's own IP always goes to that node.
      const node = this.#sight.machines().find((each) =>
        this.#sight.addressOf(each) === host) ?? this.#nodeFor(request);
      return node === undefined ? 'no node' : { node, host, port };
    }
    const pod = this.#sight.state.get('pods', fromPod) as v1.Pod | undefined;
    const node = pod?.spec.nodeName;
    return node === undefined ? 'no client' : { node, host, port };
  }

  /** Routes a host name to its Ingress's address. If that is a cluster IP, the
   *  request is routed like any other request for that Service. */
  #doorToName(
    request: FrontendRequest, name: string, port: number,
  ): EntryResult {
    if (name.toLowerCase() === 'localhost') return 'localhost';
    if (request.knowsNoIngress) return 'no address';
    const { state } = this.#sight;
    const found = request.to === undefined
      ? ingressAddress(state, name) : 'no address';
    if (typeof found === 'string') return found;
    const balancer = this.#sight.balancerAt?.(found.address);
    if (balancer) return this.#doorThrough(request, balancer, port);
    if (!isAddress(found.address)) return 'no address';
    const service = (state.list('services') as readonly v1.Service[])
      .find(({ spec }) => spec.clusterIP === found.address);
    return service === undefined ? this.#doorTo(request, found.address, port)
      : this.#doorFor({ ...request, to: keyOf(service), port });
  }

  #doorThrough(
    request: FrontendRequest,
    { service }: CloudBalancer,
    port: number,
  ): EntryResult {
    return this.#doorFor({ ...request, to: service, port });
  }

  /** Routes an external request to the Service's outermost address: its load
   *  balancer, else a node port, else its cluster IP. */
  #doorFromOutside(
    request: FrontendRequest,
    { spec, status }: v1.Service,
    { port, nodePort }: v1.ServicePort,
  ): EntryResult {
    // With a healthCheckNodePort, prefer nodes that have a ready endpoint.
    const fit = spec.healthCheckNodePort === undefined ? []
      : readyEndpointsOf(this.#sight.state, request.to!)
        .map(({ endpoint }) => endpoint.nodeName);
    const [{ ip, hostname, ipMode } = {}] = status.loadBalancer?.ingress ?? [];
    const balancer = request.through === undefined
      ? this.#sight.balancerAt?.(ip ?? hostname ?? '') : undefined;
    const refusal = balancer && refusalOf(balancer, request, port);
    if (refusal !== undefined) return refusal;
    const node = this.#nodeFor(request, spec.sessionAffinity !== 'None',
      (each) => balancer?.nodes.includes(each) ?? (this.#isOpen(each)
        && (fit.length === 0 || fit.includes(each))));
    if (node === undefined) return 'no node';
    const way = { node, ...balancer && { balancer: balancer.address } };
    if (ip && ipMode !== 'Proxy') return { ...way, host: ip, port };
    return nodePort === undefined ? { ...way, host: spec.clusterIP!, port }
      : { ...way, host: this.#sight.addressOf(node), port: nodePort };
  }

  /** Picks the next ready Pod of a Service that has no cluster IP. If the
   *  client is itself a Pod, its DNS resolver makes this choice instead. */
  #doorToPod(request: FrontendRequest, asked: v1.ServicePort): EntryResult {
    const ready = readyEndpointsOf(this.#sight.state, request.to!);
    const name = `${request.traffic} to Pods`;
    const turn = (this.#last.get(name) ?? -1) + 1;
    this.#last.set(name, turn);
    const { endpoint, ports = [] } = ready[turn % ready.length] ?? {};
    const { port = asked.port } = ports.find((each) =>
      (each.name ?? '') === (asked.name ?? '')) ?? {};
    const host = request.fromPod === undefined
      ? endpoint?.addresses[0] ?? '' : nameFor(request);
    return this.#doorTo(request, host, request.port === asked.port
      ? asked.port : port);
  }

  /** Picks the next eligible node, round-robin. If `stays` is set, the user
   *  keeps the same node, because session affinity is tracked per node. */
  #nodeFor(
    { traffic: name, through }: FrontendRequest,
    stays = false,
    isFit = (machine: string): boolean => this.#isOpen(machine),
  ): string | undefined {
    if (through !== undefined) return through;
    const machines = this.#sight.machines();
    const last = this.#last.get(name);
    const first = last === undefined ? 0 : last + (stays ? 0 : 1);
    for (let step = 0; step < machines.length; step += 1) {
      const place = (first + step) % machines.length;
      const machine = machines[place]!;
      if (!isFit(machine)) continue;
      this.#last.set(name, place);
      return machine;
    }
    return undefined;
  }

  #isOpen(machine: string): boolean {
    return this.#sight.answers(machine) && !this.#sight.isExcluded?.(machine);
  }
}

/** Returns a Service's ready endpoints from the stored state, each with its
 *  EndpointSlice's ports. */
export function readyEndpointsOf(state: StoredState, service: Key): readonly {
  readonly endpoint: discoveryv1.Endpoint;
  readonly ports: readonly discoveryv1.EndpointPort[];
}[] {
  const slices = state.list('endpointslices.discovery.k8s.io') as
    readonly discoveryv1.EndpointSlice[];
  return slices.filter((slice) => serviceOf(slice) === service)
    .flatMap(({ endpoints, ports }) => (endpoints ?? [])
      .filter(isEndpointReady)
      .map((endpoint) => ({ endpoint, ports: ports ?? [] })));
}

function refusalOf(
  { ports, sourceRanges, nodes }: CloudBalancer,
  { source = '' }: FrontendRequest,
  port: number,
): GivesUpHop['why'] | undefined {
  if (!ports.includes(port)) return 'no listener';
  const isKeptOut = sourceRanges.length > 0
    && !sourceRanges.some((range) => isInRange(range, source));
  if (isKeptOut) return 'kept out';
  return nodes.length === 0 ? 'no target' : undefined;
}

/** Returns the shortest DNS name by which the client Pod can reach the
 *  Service. */
function nameFor({ to = '', fromPod = '' }: TrafficRequest): string {
  const [namespace, name = ''] = to.split('/');
  return fromPod.startsWith(`${namespace}/`) ? name : `${name}.${namespace}`;
}
