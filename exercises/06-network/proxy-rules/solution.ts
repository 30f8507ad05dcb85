// Computes one node's Service rules, which route each new connection.
// Real thing: pkg/proxy/topology.go and pkg/proxy/iptables/proxier.go.

import type { discoveryv1, NodeName, v1 } from '#engine';
import type { Rule, Target } from './contract.ts';

type Slice = discoveryv1.EndpointSlice;

/** An endpoint from a slice, with the address and port on which it listens. */
interface Backend extends discoveryv1.Endpoint {
  readonly ip: string;
  readonly port: number;
}

const SERVICE_NAME = 'kubernetes.io/service-name';

export function compile(
  services: readonly v1.Service[], slices: readonly Slice[], on: NodeName,
): readonly Rule[] {
  return services.flatMap((service) => {
    const { clusterIP: ip, ports, internalTrafficPolicy } = service.spec;
    if (!ip || ip === 'None') return [];
    const own = slices.filter((slice) => belongsTo(slice, service));
    const node = internalTrafficPolicy === 'Local' ? on : undefined;
    return (ports ?? []).map(({ name = '', port }) =>
      ({ ip, port, to: actionFor(backendsOf(own, name), node) }));
  });
}

function belongsTo(slice: Slice, { metadata }: v1.Service): boolean {
  return slice.addressType === 'IPv4'
    && slice.metadata.namespace === metadata.namespace
    && slice.metadata.labels?.[SERVICE_NAME] === metadata.name;
}

/** Returns each address and port once, even if several slices list it. */
function backendsOf(slices: readonly Slice[], name: string): Backend[] {
  const found = new Map<string, Backend>();
  for (const { ports, endpoints } of slices) {
    const port = ports?.find((each) => (each.name ?? '') === name)?.port;
    if (port === undefined) continue;
    for (const endpoint of endpoints ?? []) {
      const ip = endpoint.addresses[0]!;
      found.set(`${ip}:${port}`, { ...endpoint, ip, port });
    }
  }
  return [...found.values()];
}

// #region action
/** Decides where connections go. If `node` is given, only its endpoints are
 *  used. */
function actionFor(all: readonly Backend[], node?: NodeName): Rule['to'] {
  if (usable(all).length === 0) return 'reject';
  const chosen = usable(node === undefined ? all
    : all.filter(({ nodeName }) => nodeName === node));
  return chosen.length === 0 ? 'drop' : targetsOf(chosen);
}

function usable(all: readonly Backend[]): readonly Backend[] {
  const ready = all.filter(({ conditions }) => conditions.ready !== false);
  if (ready.length > 0) return ready;
  return all.filter(({ conditions: { serving, terminating } }) =>
    serving !== false && terminating === true);
}

/** Gives every endpoint an equal share. Each chance applies to the connections
 *  that the earlier targets did not take. */
function targetsOf(chosen: readonly Backend[]): readonly Target[] {
  return chosen.map(({ ip, port }, i) =>
    ({ ip, port, chance: 1 / (chosen.length - i) }));
}
// #endregion action
