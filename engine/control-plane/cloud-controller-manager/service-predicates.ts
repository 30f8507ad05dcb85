// Predicates on Services and Nodes, used by the service controller.
// Upstream: wantsLoadBalancer, needsCleanup, needsUpdate and the predicates of
// cloud-provider/controllers/service/controller.go.

import { isEqual } from '../../machinery/api/equal.ts';
import type * as v1 from '../../machinery/api/v1.ts';
import { NO_BALANCERS } from '../../machinery/api/well-known.ts';

/** The finalizer that keeps a deleted Service until its load balancer is gone.
 *  A leaked load balancer would keep costing money. */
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

/** Whether the node may be used by load balancers, according to its exclusion
 *  label. The label excludes the node unless Go's ParseBool reads its value as
 *  false. */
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
