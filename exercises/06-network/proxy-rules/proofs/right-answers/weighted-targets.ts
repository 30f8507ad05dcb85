// If an endpoint is in two slices, this solution lists it twice, with half the
// weight each time. A target's chance is its fraction of the remaining weight,
// rounded to ten decimal places as in iptables. To drop connections, the
// solution returns an empty list of targets.

import type { discoveryv1, NodeName, v1 } from '#engine';
import type { Rule, Target } from '../../contract.ts';

type Slice = discoveryv1.EndpointSlice;
type Entry = discoveryv1.Endpoint & Omit<Target, 'chance'>;

export function compile(
  services: readonly v1.Service[], slices: readonly Slice[], on: NodeName,
): readonly Rule[] {
  return services
    .filter(({ spec }) => spec.type !== 'ExternalName')
    .filter(({ spec }) => spec.clusterIP !== 'None')
    .flatMap((service) => (service.spec.ports ?? []).map((port): Rule => {
      const all = entriesOf(service, port, slices);
      const isLocal = service.spec.internalTrafficPolicy === 'Local';
      const near = all.filter(({ nodeName }) => !isLocal || nodeName === on);
      const ready = near.filter(({ conditions }) => conditions.ready ?? true);
      return {
        ip: service.spec.clusterIP!, port: port.port,
        to: all.length === 0 ? 'reject' : weighed(ready[0] ? ready : near),
      };
    }));
}

/** Returns the endpoints that are ready, or terminating and still serving. */
function entriesOf(
  { metadata }: v1.Service, { name = '' }: v1.ServicePort,
  slices: readonly Slice[],
): Entry[] {
  return slices
    .filter(({ addressType, metadata: { namespace, labels } }) =>
      addressType === 'IPv4' && namespace === metadata.namespace
      && labels?.['kubernetes.io/service-name'] === metadata.name)
    .flatMap(({ ports, endpoints }) => (ports ?? []).flatMap((each) => {
      const { name: own = '', port } = each;
      return own !== name || port === undefined ? [] : (endpoints ?? [])
        .map((one) => ({ ...one, ip: one.addresses[0]!, port }));
    }))
    .filter(({ conditions: { ready, serving, terminating } }) =>
      (ready ?? true) || ((serving ?? true) && terminating));
}

function weighed(entries: readonly Entry[]): Target[] {
  const weights = entries.map(({ ip, port }) =>
    1 / entries.filter((each) => each.ip === ip && each.port === port).length);
  return entries.map(({ ip, port }, i) => {
    const left = weights.slice(i).reduce((sum, weight) => sum + weight);
    return { ip, port, chance: Number((weights[i]! / left).toFixed(10)) };
  });
}
