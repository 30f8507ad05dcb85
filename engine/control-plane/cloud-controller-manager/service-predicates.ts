// Predicates on Services and Nodes, used by the service controller.
// Upstream: wantsLoadBalancer, needsCleanup, needsUpdate and the predicates of
// cloud-provider/controllers/service/controller.go. Same.

import { isEqual } from '../../machinery/api/equal.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { NO_BALANCERS } from '../../machinery/api/well-known.ts';

/** Keeps a deleted Service until its load balancer, which costs money, has been
 *  deleted. */
export const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';
const TO_BE_DELETED = 'ToBeDeletedByClusterAutoscaler';

/** The Service spec fields that affect its load balancer. */
const BUILT_FROM = [
  'loadBalancerSourceRanges', 'ports', 'sessionAffinity',
  'sessionAffinityConfig', 'loadBalancerIP', 'externalIPs',
  'externalTrafficPolicy', 'healthCheckNodePort', 'ipFamilies',
] as const;

/** Whether this controller should provide a load balancer. A Service with a
 *  loadBalancerClass belongs to another controller. */
export function wantsLoadBalancer({ spec }: v1.Service): boolean {
  return spec.type === 'LoadBalancer' && spec.loadBalancerClass === undefined;
}

export function hasFinalizer({ metadata }: v1.Service): boolean {
  return metadata.finalizers?.includes(FINALIZER) ?? false;
}

export function needsCleanup(service: v1.Service): boolean {
  return hasFinalizer(service) && (service.spec.type !== 'LoadBalancer'
    || service.metadata.deletionTimestamp !== undefined);
}

export function needsUpdate(old: v1.Service, now: v1.Service): boolean {
  if (wantsLoadBalancer(old) !== wantsLoadBalancer(now)) return true;
  if (!wantsLoadBalancer(now)) return false;
  return old.metadata.uid !== now.metadata.uid
    || !isEqual(old.metadata.annotations, now.metadata.annotations)
    || BUILT_FROM.some((field) => !isEqual(old.spec[field], now.spec[field]));
}

/** Whether the node is not excluded from load balancers by its label. Any value
 *  that Go's ParseBool does not read as false excludes it. */
export function isIncluded({ metadata }: v1.Node): boolean {
  const value = metadata.labels?.[NO_BALANCERS];
  return value === undefined || /^(0|f|F|false|False|FALSE)$/.test(value);
}

/** Whether the node should be a load balancer backend. Readiness is ignored,
 *  because the load balancer's own health checks react faster. */
export function isTarget(node: v1.Node): boolean {
  return isIncluded(node) && node.metadata.deletionTimestamp === undefined
    && !node.spec.taints?.some(({ key }) => key === TO_BE_DELETED);
}
