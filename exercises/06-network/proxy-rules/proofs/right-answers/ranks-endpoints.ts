// Ranks the endpoints and uses all that have the best rank. It looks slices up
// in an index, and lists the targets in reverse.

import type { discoveryv1, NodeName, v1 } from '#engine';
import type { Rule, Target } from '../../contract.ts';

type Slice = discoveryv1.EndpointSlice;

const [READY, LEAVING, ELSEWHERE, NOBODY] = [0, 1, 2, 3];

export function compile(
  services: readonly v1.Service[], slices: readonly Slice[], on: NodeName,
): readonly Rule[] {
  const index = new Map<string, Slice[]>();
  for (const slice of slices) {
    const { namespace, labels = {} } = slice.metadata;
    const key = `${namespace} ${labels['kubernetes.io/service-name'] ?? ''}`;
    if (slice.addressType !== 'IPv4') continue;
    index.set(key, [...index.get(key) ?? [], slice]);
  }
  const rules: Rule[] = [];
  for (const { metadata: { namespace, name }, spec } of services) {
    const ip = spec.clusterIP ?? '';
    if (!/^\d/.test(ip)) continue;
    const own = index.get(`${namespace} ${name}`) ?? [];
    const node = spec.internalTrafficPolicy === 'Local' ? on : undefined;
    for (const port of spec.ports ?? []) {
      rules.unshift({ ip, port: port.port, to: best(own, port, node) });
    }
  }
  return rules;
}

function best(
  slices: readonly Slice[], { name }: v1.ServicePort, node?: NodeName,
): Rule['to'] {
  let rank = NOBODY;
  let to: Target[] = [];
  for (const slice of slices) {
    const port = slice.ports?.find((each) => (each.name || '') === (name || ''))
      ?.port;
    if (!port) continue;
    for (const endpoint of slice.endpoints ?? []) {
      const [ip = ''] = endpoint.addresses;
      const own = rankOf(endpoint, node);
      if (own < rank) [rank, to] = [own, []];
      const isKnown = to.some((each) => each.ip === ip && each.port === port);
      if (own > rank || isKnown) continue;
      to.unshift({ ip, port, chance: 1 / (to.length + 1) });
    }
  }
  return rank === NOBODY ? 'reject' : rank === ELSEWHERE ? 'drop' : to;
}

function rankOf(
  { conditions, nodeName }: discoveryv1.Endpoint, node?: NodeName,
): number {
  const { ready = true, serving = true, terminating = false } = conditions;
  if (!ready && !(serving && terminating)) return NOBODY;
  if (node !== undefined && nodeName !== node) return ELSEWHERE;
  return ready ? READY : LEAVING;
}
