// Collects the endpoints of a Service port and selects those that may receive
// new connections.
// Upstream: pkg/proxy/endpointslicecache.go and topology.go. This selects the
// same endpoints as upstream, but supports only IPv4.

import { isEndpointReady } from '../../machinery/api/endpoint-slice.ts';
import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import type * as v1 from '../../machinery/api/v1.ts';

/** An endpoint, with the target port number from its EndpointSlice. */
export interface PortEndpoint {
  readonly ip: string;
  readonly port: number;
  readonly endpoint: discoveryv1.Endpoint;
}

/** The node for which kube-proxy generates rules. */
export interface OwnNode {
  readonly name: string;
  readonly zone?: string | undefined;
}

/** Returns the endpoints of a Service port, deduplicated and sorted by the
 *  string 'ip:port'. An EndpointSlice port has the same name as the Service
 *  port, but its number is the Pods' target port. */
export function endpointsOf(
  { name = '', protocol = 'TCP' }: v1.ServicePort,
  slices: readonly discoveryv1.EndpointSlice[],
): readonly PortEndpoint[] {
  const found = new Map<string, PortEndpoint>();
  for (const slice of slices) {
    // Empty lists may be stored as null.
    const port = (slice.ports ?? []).find((each) => (each.name ?? '') === name
      && (each.protocol ?? 'TCP') === protocol)?.port;
    if (port === undefined || slice.addressType !== 'IPv4') continue;
    for (const endpoint of slice.endpoints ?? []) {
      const [ip = ''] = endpoint.addresses;
      const key = `${ip}:${port}`;
      // Duplicates occur while an endpoint moves between slices, or when a new
      // Pod reuses the IP of a terminating Pod. Prefer the endpoint that is not
      // terminating.
      if (found.has(key) && endpoint.conditions.terminating) continue;
      found.set(key, { ip, port, endpoint });
    }
  }
  return [...found.keys()].sort().map((key) => found.get(key)!);
}

// #region usable
/** Returns the ready endpoints. If there are none, falls back to terminating
 *  endpoints that are still serving, which is better than failing the
 *  request. */
export function usable(all: readonly PortEndpoint[]): readonly PortEndpoint[] {
  const ready = all.filter(isReady);
  if (ready.length > 0) return ready;
  return all.filter(({ endpoint: { conditions } }) =>
    conditions.serving !== false && conditions.terminating === true);
}
// #endregion usable

/** Filters ready endpoints by their topology hints: first for this node, then
 *  for its zone. Hints apply only if every endpoint has them and at least one
 *  endpoint matches. */
export function nearest(
  all: readonly PortEndpoint[],
  node: OwnNode,
): readonly PortEndpoint[] {
  const wishes = [['forNodes', node.name], ['forZones', node.zone]] as const;
  for (const [field, own] of wishes) {
    const isHinted = all.every((each) =>
      isReady(each) && Boolean(each.endpoint.hints?.[field]?.length));
    if (!isHinted) continue;
    const near = all.filter(({ endpoint }) =>
      endpoint.hints?.[field]?.some(({ name }) => name === own));
    if (near.length > 0) return near;
  }
  return all;
}

function isReady({ endpoint }: PortEndpoint): boolean {
  return isEndpointReady(endpoint);
}
