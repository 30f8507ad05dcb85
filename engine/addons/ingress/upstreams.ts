// Upstreams: the endpoints behind a backend's Service and port. The router
// sends to them itself, so the Service's cluster IP and its rules play no part.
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
  /** Address, or the name that an ExternalName Service stands for. */
  readonly host: string;
  readonly port: number;
  /** Name of the Pod, else `host`. */
  readonly name: string;
}

/** Ready endpoints, at least one; or the reason why there is none. */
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
    // ingress-nginx also takes a target port for the Service's own.
    const found = ports.find((each) => each.port === port || each.name === port)
      ?? ports.find(({ targetPort }) => targetPort === port);
    if (spec.type === 'ExternalName') {
      const { externalName: host = '' } = spec;
      const number = [found?.targetPort, found?.port, port]
        .find((each) => typeof each === 'number');
      return number ? [{ host, port: number, name: host }] : 'no port';
    }
    if (found === undefined) return 'no port';
    // Endpoints that move between slices are in both for a moment.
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
