// Computes an object's ResourceQuota usage, and which quotas apply to it. The
// API server charges this usage, and the quota controller recalculates it.
// Upstream: pkg/quota/v1/evaluator/core. Same for the served kinds, except that
// claims are not counted per StorageClass.

import type { Container } from './container.ts';
import type { ApiObject, Millis, ResourceList } from './meta.ts';
import type { PersistentVolumeClaim } from './persistent-volume-claim.ts';
import type { Pod } from './pod.ts';
import { isFinished, podRequests } from './pods.ts';
import type { Amounts } from './pods.ts';
import { addQuantities, canonicalQuantity, formatMilli } from './quantity.ts';
import type { ResourceQuota } from './quotas.ts';
import { groupResource } from './resource.ts';
import type { Resource } from './resource.ts';
import type { Service } from './service.ts';
import { parseTime } from './time.ts';

/** Resources that a quota can also name without the `count/` prefix. */
const COUNTED = [
  'configmaps', 'persistentvolumeclaims', 'pods', 'resourcequotas', 'secrets',
  'services',
];
const PLAIN = ['cpu', 'memory', 'ephemeral-storage'];

/** Returns a Pod's total limits, summed in the same way as its requests. */
export function podLimits(pod: Pod): Amounts {
  const asked = (container: Container): Container => ({
    ...container,
    resources: { requests: container.resources?.limits ?? {} },
  });
  const { containers, initContainers } = pod.spec;
  return podRequests({
    ...pod,
    spec: {
      ...pod.spec,
      containers: containers.map(asked),
      ...initContainers && { initContainers: initContainers.map(asked) },
    },
  });
}

/** Returns an object's usage, keyed by the names in a quota's `hard`. `now` is
 *  the wall-clock time, which is used to skip Pods that are stuck
 *  terminating. */
export function usageOf(
  resource: Resource,
  object: ApiObject,
  now = -Infinity,
): ResourceList {
  const name = groupResource(resource);
  const count = { [`count/${name}`]: '1' };
  if (name === 'pods') {
    return { ...count, ...usageOfPod(object as Pod, now) };
  }
  const counted = COUNTED.includes(name) ? { ...count, [name]: '1' } : count;
  if (name === 'services') {
    return { ...counted, ...usageOfService(object as Service) };
  }
  if (name !== 'persistentvolumeclaims') return counted;
  const { resources } = (object as PersistentVolumeClaim).spec;
  const storage = resources?.requests?.storage ?? '0';
  return { ...counted, 'requests.storage': storage };
}

/** A finished Pod uses no quota. Neither does a Pod that is stuck terminating,
 *  as on a lost node, because its owner needs the quota for a replacement. */
function usageOfPod(pod: Pod, now: Millis): ResourceList {
  if (isFinished(pod) || isOverdue(pod, now)) return {};
  const usage: Record<string, string> = { pods: '1' };
  const requests = podRequests(pod);
  for (const name in requests) {
    const amount = amountText(name, requests[name]!);
    usage[`requests.${name}`] = amount;
    if (PLAIN.includes(name)) usage[name] = amount;
  }
  const limits = podLimits(pod);
  for (const name in limits) {
    usage[`limits.${name}`] = amountText(name, limits[name]!);
  }
  return usage;
}

/** Whether a Pod is stuck terminating: its deletionTimestamp passed more than
 *  one grace period ago. */
function isOverdue({ metadata }: Pod, now: Millis): boolean {
  const { deletionTimestamp: end, deletionGracePeriodSeconds: grace }
    = metadata;
  return end !== undefined && grace !== undefined
    && now > parseTime(end) + grace * 1_000;
}

/** Formats an amount in thousandths as a quantity, using Ki, Mi or Gi for
 *  bytes. */
export function amountText(name: string, milli: number): string {
  if (name === 'cpu' || milli % 1_024_000 !== 0) return formatMilli(milli);
  return canonicalQuantity(`${milli / 1_024_000}Ki`);
}

function usageOfService({ spec }: Service): ResourceList {
  const isBalanced = spec.type === 'LoadBalancer';
  const hasNodePorts = spec.type === 'NodePort'
    || (isBalanced && spec.allocateLoadBalancerNodePorts !== false);
  return {
    'services.nodeports': String(hasNodePorts ? spec.ports?.length ?? 0 : 0),
    'services.loadbalancers': isBalanced ? '1' : '0',
  };
}

/** Adds two usage lists resource by resource, or subtracts if `sign` is -1. */
export function addUsage(
  sum: ResourceList,
  more: ResourceList,
  sign: 1 | -1 = 1,
): ResourceList {
  const result = { ...sum };
  for (const name in more) {
    result[name] = addQuantities(result[name] ?? '0', more[name]!, sign);
  }
  return result;
}

/** Whether a quota applies to the object. A quota with scopes applies only to
 *  the Pods that match them. */
export function isCounted(
  { spec: { scopes = [], scopeSelector } }: ResourceQuota,
  resource: Resource,
  object: ApiObject,
): boolean {
  const asked = [
    ...scopes.map((scopeName) => ({ scopeName, operator: 'Exists' })),
    ...scopeSelector?.matchExpressions ?? [],
  ];
  if (asked.length === 0) return true;
  if (groupResource(resource) !== 'pods') return false;
  return asked.every((each) => fitsScope(object as Pod, each));
}

interface Scope {
  readonly scopeName: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

function fitsScope(pod: Pod, { scopeName, operator, values = [] }: Scope) {
  const isEnding = pod.spec.activeDeadlineSeconds !== undefined;
  const isModest = Object.keys({ ...podRequests(pod), ...podLimits(pod) })
    .length === 0;
  switch (scopeName) {
    case 'Terminating': return isEnding;
    case 'NotTerminating': return !isEnding;
    case 'BestEffort': return isModest;
    case 'NotBestEffort': return !isModest;
    case 'PriorityClass': {
      const { priorityClassName: name = '' } = pod.spec;
      if (operator === 'Exists') return name !== '';
      if (operator === 'DoesNotExist') return name === '';
      return values.includes(name) === (operator === 'In');
    }
    default: return false;
  }
}
