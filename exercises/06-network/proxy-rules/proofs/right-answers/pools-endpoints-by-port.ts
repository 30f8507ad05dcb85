// Sorts the endpoints of all slices into pools by Service and port name, in one
// pass. Each rule uses the first pool that is not empty.

import type { discoveryv1, NodeName, v1 } from '#engine';
import type { Rule, Target } from '../../contract.ts';

type Pools = Map<string, Set<string>>;

export function compile(
  services: readonly v1.Service[],
  slices: readonly discoveryv1.EndpointSlice[],
  on: NodeName,
): readonly Rule[] {
  const pools: Pools = new Map();
  for (const slice of slices) sortInto(pools, slice, on);
  const rules: Rule[] = [];
  for (const { metadata, spec } of services) {
    if (!spec.clusterIP || spec.clusterIP === 'None') continue;
    for (const { name = '', port } of spec.ports || []) {
      const key = [metadata.namespace, metadata.name, name].join();
      const first = (scope: string): Set<string> | undefined =>
        pools.get(`${key} ${scope} ready`) ?? pools.get(`${key} ${scope} last`);
      const pool = first(spec.internalTrafficPolicy ?? 'Cluster');
      const to = pool ? chain([...pool].sort())
        : first('Cluster') ? 'drop' : 'reject';
      rules.push({ ip: spec.clusterIP, port, to });
    }
  }
  return rules;
}

function sortInto(
  pools: Pools, slice: discoveryv1.EndpointSlice, on: NodeName,
): void {
  const { namespace, labels } = slice.metadata;
  const service = labels?.['kubernetes.io/service-name'];
  if (service === undefined || slice.addressType !== 'IPv4') return;
  for (const { addresses, conditions, nodeName } of slice.endpoints || []) {
    const isLast = conditions.terminating && conditions.serving !== false;
    if (conditions.ready === false && !isLast) continue;
    const kind = conditions.ready === false ? 'last' : 'ready';
    for (const { name = '', port } of slice.ports || []) {
      if (port === undefined) continue;
      for (const scope of ['Cluster', ...nodeName === on ? ['Local'] : []]) {
        const key = `${[namespace, service, name].join()} ${scope} ${kind}`;
        const pool = pools.get(key) ?? new Set();
        pools.set(key, pool.add(`${addresses[0]}:${port}`));
      }
    }
  }
}

function chain([first, ...others]: readonly string[]): Target[] {
  if (first === undefined) return [];
  const [ip = '', port] = first.split(':');
  const chance = 1 / (others.length + 1);
  return [{ ip, port: Number(port), chance }, ...chain(others)];
}
