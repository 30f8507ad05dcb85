// EndpointSlice hints, which tell kube-proxy which zone or node an endpoint
// should serve.
// Upstream: staging/src/k8s.io/endpointslice/trafficdist. The behavior matches
// upstream's, but the older service.kubernetes.io/topology-mode annotation
// produces no hints here.

import { defined } from '../../../machinery/api/defined.ts';
import type * as discoveryv1 from '../../../machinery/api/discoveryv1.ts';
import type * as v1 from '../../../machinery/api/v1.ts';

/** Gives an endpoint the hints that its Service's trafficDistribution asks for.
 *  PreferClose is the older name of PreferSameZone, and PreferSameNode falls
 *  back to the zone. */
export function hinted(
  { spec: { trafficDistribution } }: v1.Service,
  endpoint: discoveryv1.Endpoint,
): discoveryv1.Endpoint {
  const { conditions, zone, nodeName } = endpoint;
  if (trafficDistribution === undefined || !conditions.ready) return endpoint;
  const node = trafficDistribution === 'PreferSameNode' ? nodeName : undefined;
  if (zone === undefined && node === undefined) return endpoint;
  const only = (name?: string): readonly { name: string }[] | undefined =>
    (name === undefined ? undefined : [{ name }]);
  return {
    ...endpoint, hints: defined({ forZones: only(zone), forNodes: only(node) }),
  };
}
