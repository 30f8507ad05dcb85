// Clears the fields that no longer apply when a Service changes type, so that
// patching only `type` is valid.
// Upstream: dropTypeDependentFields of pkg/registry/core/service/strategy.go.
// Cluster IPs and node ports are dropped in service-addresses.ts.

import { isExternallyAccessible, needsHealthCheck }
  from '../../../machinery/api/service-types.ts';
import type * as v1 from '../../../machinery/api/v1.ts';
import { change } from '../defaulting/fill.ts';

type Spec = v1.ServiceSpec;

const isBalanced = ({ type }: Spec): boolean => type === 'LoadBalancer';

/** The type-dependent fields, each with a predicate for whether it applies to a
 *  spec. */
const DEPENDENT: readonly (readonly [keyof Spec, (spec: Spec) => boolean])[] = [
  ['healthCheckNodePort', needsHealthCheck],
  ['allocateLoadBalancerNodePorts', isBalanced],
  ['loadBalancerClass', isBalanced],
  ['externalTrafficPolicy', isExternallyAccessible],
  ['internalTrafficPolicy', ({ type }) => type !== 'ExternalName'],
];

/** Drops the fields that were valid for the Service's old spec but are not
 *  valid for its new one. If the update also changed such a field, the field is
 *  kept so that validation can check it. */
export function withoutOutgrown(service: v1.Service, old: Spec): v1.Service {
  const { spec } = service;
  const dropped = DEPENDENT.filter(([field, hasUse]) =>
    hasUse(old) && !hasUse(spec) && spec[field] === old[field]);
  const rest = change('ServiceSpec', spec,
    Object.fromEntries(dropped.map(([field]) => [field, undefined])));
  return change('Service', service, { spec: rest });
}
