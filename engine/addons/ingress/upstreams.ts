// Upstreams, in nginx's terms, are the endpoints behind an Ingress backend's
// Service and port. The router connects to them directly, bypassing the cluster
// IP and kube-proxy's rules.
// Upstream: serviceEndpoints and getEndpointsFromSlices of ingress-nginx.

import { isEndpointReady, serviceOf }
  from '../../machinery/api/endpoint-slice.ts';
import type { EndpointSlice } from '../../machinery/api/endpoint-slice.ts';
import { endpointslices, services } from '../../machinery/api/resource.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import type { Index } from '../../machinery/cache/cache.ts';
import type { ComponentContext } from '../../machinery/contract/component.ts';
import type { Lister } from '../../machinery/cache/informer.ts';
import type { IngressMatch } from '../../machinery/packets/ingress-hop.ts';

export interface Upstream {
  /** An IP address, or the target of an ExternalName Service. */
  readonly host: string;
  readonly port: number;
  /** The Pod's name, or `host` if the endpoint has no Pod. */
  readonly name: string;
}

/** A non-empty list of ready endpoints, or the reason why there are none. */
export type UpstreamsResult =
  | readonly Upstream[] | 'no service' | 'no port' | 'none ready';

export class Upstreams {
  readonly #services: Lister<v1.Service>;
  readonly #slicesOf: Index<EndpointSlice>;

  constructor(ctx: ComponentContext) {
    this.#services = ctx.informer(services);
    this.#slicesOf = ctx.informer(endpointslices).indexBy(serviceOf);
  }

  of({ service, port }: IngressMatch): UpstreamsResult {
    const spec = this.#services.get(service)?.spec;
    if (spec === undefined) return 'no service';
    const ports = (spec.ports ?? []).filter(({ protocol = 'TCP' }) =>
      protocol === 'TCP');
    // ingress-nginx also accepts a targetPort in place of the Service's port.
    const found = ports.find((each) => each.port === port || each.name === port)
      ?? ports.find(({ targetPort }) => targetPort === port);
    if (spec.type === 'ExternalName') {
      const { externalName: host = '' } = spec;
      const number = [found?.targetPort, found?.port, port]
        .find((each) => typeof each === 'number');
      return number ? [{ host, port: number, name: host }] : 'no port';
    }
    if (found === undefined) return 'no port';
    // Deduplicate, because an endpoint that moves between slices is briefly in
    // both.
    const ready = new Map(this.#slicesOf.list(service)
      .flatMap((slice) => readyIn(slice, found.name ?? ''))
      .map((each) => [each.host, each]));
    return ready.size === 0 ? 'none ready' : [...ready.values()];
  }
}

function readyIn(
  { endpoints, ports }: EndpointSlice,
  portName: string,
): readonly Upstream[] {
  const port = ports?.find(({ name = '' }) => name === portName)?.port;
  if (port === undefined) return [];
  return (endpoints ?? [])
    .filter(isEndpointReady)
    .map(({ addresses: [host = ''], targetRef }) =>
      ({ host, port, name: targetRef?.name ?? host }));
}
