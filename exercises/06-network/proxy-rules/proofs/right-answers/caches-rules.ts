// Recompiles a Service only if its resourceVersion or that of one of its slices
// changed. Ineligible endpoints stay in the list with a chance of 0.

import type { discoveryv1, NodeName, v1 } from '#engine';
import type { Rule } from '../../contract.ts';

type Slice = discoveryv1.EndpointSlice;
type Test = (endpoint: discoveryv1.Endpoint) => boolean;

const known = new Map<string, { versions: string; rules: readonly Rule[] }>();

const isReady: Test = ({ conditions }) => conditions.ready !== false;
const isLeaving: Test = ({ conditions }) =>
  conditions.terminating === true && conditions.serving !== false;

export function compile(
  services: readonly v1.Service[], slices: readonly Slice[], on: NodeName,
): readonly Rule[] {
  return services.flatMap((service) => {
    const { metadata: { namespace, name }, spec } = service;
    const ip = spec.clusterIP || 'None';
    if (ip === 'None') return [];
    const own = slices.filter(({ addressType, metadata }) =>
      addressType === 'IPv4' && metadata.namespace === namespace
      && metadata.labels?.['kubernetes.io/service-name'] === name);
    const versions = [service, ...own]
      .map(({ metadata }) => metadata.resourceVersion).join();
    const key = `${ip} ${spec.ports?.[0]?.protocol}`;
    if (known.get(key)?.versions !== versions) {
      const isNear: Test = ({ nodeName }) =>
        spec.internalTrafficPolicy !== 'Local' || nodeName === on;
      const rules = (spec.ports ?? []).map(({ name: portName = '', port }) =>
        ({ ip, port, to: actionOf(own, portName, isNear) }));
      known.set(key, { versions, rules });
    }
    return known.get(key)!.rules;
  });
}

function actionOf(
  slices: readonly Slice[], name: string, isNear: Test,
): Rule['to'] {
  const all = slices.flatMap(({ ports, endpoints }) => {
    const port = ports?.find((each) => (each.name ?? '') === name)?.port;
    return port === undefined ? [] : (endpoints ?? []).map((endpoint) =>
      ({ ...endpoint, ip: endpoint.addresses[0]!, port }));
  }).filter((one, i, list) => i === list.findIndex(({ ip, port }) =>
    ip === one.ip && port === one.port));
  const test = [isReady, isLeaving].find((each) =>
    all.filter(isNear).some(each));
  if (test === undefined) {
    return all.some(isReady) || all.some(isLeaving) ? 'drop' : 'reject';
  }
  let left = all.filter(isNear).filter(test).length;
  return all.map((each) => ({
    ip: each.ip, port: each.port,
    chance: isNear(each) && test(each) ? 1 / left-- : 0,
  }));
}
