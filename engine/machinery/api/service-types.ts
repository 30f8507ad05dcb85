// Predicates on a Service's type.
// Upstream: pkg/api/service/util.go. Same.

import type { ServiceSpec } from './service.ts';

/** Whether clients outside the cluster can reach the Service. */
export function isExternallyAccessible(
  { type, externalIPs = [] }: ServiceSpec,
): boolean {
  return type === 'LoadBalancer' || type === 'NodePort'
    || (type === 'ClusterIP' && externalIPs.length > 0);
}

/** Whether a load balancer must check each node for a local endpoint. */
export function needsHealthCheck(spec: ServiceSpec): boolean {
  return spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';
}
