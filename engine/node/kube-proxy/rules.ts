// Compiles Services and their EndpointSlices into one node's rules.
// Upstream: pkg/proxy/serviceport.go, and syncProxyRules of each mode. This
// makes the same decisions as upstream, but supports only IPv4.

import { defined } from '../../machinery/api/defined.ts';
import type * as discoveryv1 from '../../machinery/api/discoveryv1.ts';
import { serviceOf } from '../../machinery/api/endpoint-slice.ts';
import { keyOf } from '../../machinery/api/key.ts';
import type { Key } from '../../machinery/api/meta.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { isAddress } from '../../machinery/packets/address-range.ts';
import type { Action, ServiceRules, Target }
  from '../../machinery/packets/service-rules.ts';
import { endpointsOf, nearest, usable } from './endpoints.ts';
import type { OwnNode, PortEndpoint } from './endpoints.ts';

type Slice = discoveryv1.EndpointSlice;

/** Compiles the rules for `services`. `slices` must include all of their
 *  EndpointSlices, and may include others. */
export type Compile = (
  services: readonly v1.Service[],
  slices: readonly Slice[],
  node: OwnNode,
) => readonly ServiceRules[];

/** Services with this label are managed by another proxy. */
const OTHER_PROXY = 'service.kubernetes.io/service-proxy-name';
const AFFINITY_SECONDS = 10_800;

export const compile: Compile = (services, slices, node) => {
  const byService = new Map<Key | undefined, Slice[]>();
  for (const slice of slices) {
    const key = serviceOf(slice);
    if (!byService.has(key)) byService.set(key, []);
    byService.get(key)!.push(slice);
  }
  return services.filter(isProxied).flatMap((service) => {
    const own = byService.get(keyOf(service)) ?? [];
    return (service.spec.ports ?? []).map((port) =>
      rulesOf(service, port, endpointsOf(port, own), node));
  });
};

/** Headless and ExternalName Services exist only in DNS, and get no rules. */
function isProxied({ metadata, spec }: v1.Service): boolean {
  return isAddress(spec.clusterIP ?? '')
    && metadata.labels?.[OTHER_PROXY] === undefined;
}

// #region compile
/** Spreads connections evenly over the endpoints. Rules are tried in order, so
 *  rule i of n (counting from 0) matches with probability 1/(n − i). */
function targetsOf(endpoints: readonly PortEndpoint[]): readonly Target[] {
  return endpoints.map(({ ip, port, endpoint }, i) => defined({
    ip, port, chance: 1 / (endpoints.length - i), pod: endpoint.targetRef?.name,
  }));
}

/** Rejects connections if the Service has no usable endpoints. Drops
 *  connections if the Service has endpoints only on other nodes, so that a load
 *  balancer can try another node. */
function actionFor(
  chosen: readonly PortEndpoint[],
  anywhere: readonly PortEndpoint[],
): Action {
  if (anywhere.length === 0) return 'reject';
  return chosen.length === 0 ? 'drop' : targetsOf(chosen);
}
// #endregion compile

function rulesOf(
  service: v1.Service,
  servicePort: v1.ServicePort,
  endpoints: readonly PortEndpoint[],
  node: OwnNode,
): ServiceRules {
  const { name: portName = '', protocol = 'TCP', port, nodePort } = servicePort;
  const { spec } = service;
  const isInternalLocal = spec.internalTrafficPolicy === 'Local' || undefined;
  const isExternalLocal = spec.externalTrafficPolicy === 'Local' || undefined;
  const anywhere = usable(endpoints);
  const isHere = ({ endpoint }: PortEndpoint): boolean =>
    endpoint.nodeName === node.name;
  return defined({
    service: keyOf(service), portName, protocol, port, nodePort,
    clusterIP: spec.clusterIP!, isInternalLocal, isExternalLocal,
    cluster: actionFor(nearest(anywhere, node), anywhere),
    local: (isInternalLocal ?? isExternalLocal)
      && actionFor(usable(endpoints.filter(isHere)), anywhere),
    externalIPs: unlessEmpty(spec.externalIPs?.filter(isAddress)),
    loadBalancerIPs: unlessEmpty(balancerAddresses(service)),
    sourceRanges: unlessEmpty(spec.loadBalancerSourceRanges),
    healthCheckNodePort: spec.healthCheckNodePort,
    affinitySeconds: spec.sessionAffinity !== 'ClientIP' ? undefined
      : spec.sessionAffinityConfig?.clientIP?.timeoutSeconds
        ?? AFFINITY_SECONDS,
  });
}

/** Returns the load balancer IPs that need rules. Those with `ipMode: Proxy`
 *  are skipped, because their traffic arrives at node ports. */
function balancerAddresses({ status }: v1.Service): readonly string[] {
  return (status.loadBalancer?.ingress ?? []).flatMap(({ ip = '', ipMode }) =>
    (isAddress(ip) && ipMode !== 'Proxy' ? ip : []));
}

function unlessEmpty<T>(list?: readonly T[]): readonly T[] | undefined {
  return list?.length ? list : undefined;
}
