// The types of ResourceQuotas and LimitRanges.
// Upstream: api/core/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { NamespacedObject, ResourceList } from './meta.ts';

/** Limits the total resource usage of a namespace. */
export interface ResourceQuota extends NamespacedObject {
  readonly spec: ResourceQuotaSpec;
  readonly status: ResourceQuotaStatus;
}

export interface ResourceQuotaSpec {
  readonly hard?: ResourceList;
  /** If set, the quota counts only the Pods that match all of these scopes. */
  readonly scopes?: readonly string[];
  readonly scopeSelector?: ScopeSelector;
}

export interface ScopeSelector {
  readonly matchExpressions?: readonly ScopedResourceSelectorRequirement[];
}

export interface ScopedResourceSelectorRequirement {
  readonly scopeName: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

export interface ResourceQuotaStatus {
  readonly hard?: ResourceList;
  readonly used?: ResourceList;
}

/** Sets resource limits and defaults for each Pod, container or claim. */
export interface LimitRange extends NamespacedObject {
  readonly spec: LimitRangeSpec;
}

export interface LimitRangeSpec {
  readonly limits?: readonly LimitRangeItem[];
}

export interface LimitRangeItem {
  readonly type: string;
  readonly max?: ResourceList;
  readonly min?: ResourceList;
  readonly default?: ResourceList;
  readonly defaultRequest?: ResourceList;
  readonly maxLimitRequestRatio?: ResourceList;
}

/** LimitRanges, which constrain the resources of each Pod in a namespace. */
export const limitranges = defineResource<LimitRange>(
  'v1', 'LimitRange', { shortNames: ['limits'] },
);

/** ResourceQuotas, which limit the total resource usage of a namespace. */
export const resourcequotas = defineResource<ResourceQuota>(
  'v1', 'ResourceQuota', { shortNames: ['quota'] },
);
