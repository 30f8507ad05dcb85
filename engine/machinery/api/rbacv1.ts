// The types of rbac.authorization.k8s.io/v1. Import them as a namespace, as in
// Go: `import type * as rbacv1 from '…/api/rbacv1.ts'`. Upstream:
// api/rbac/v1/types.go. Same fields, spelling and order.

import { defineResource } from './kind.ts';
import type { ApiObject, LabelSelector, NamespacedObject } from './meta.ts';

/** A set of permissions within one namespace. */
export interface Role extends NamespacedObject {
  readonly rules?: readonly PolicyRule[];
}

/** A set of permissions that can apply in any namespace, and to cluster-scoped
 *  resources. */
export interface ClusterRole extends ApiObject {
  readonly rules?: readonly PolicyRule[];
  readonly aggregationRule?: AggregationRule;
}

export interface PolicyRule {
  /** The allowed verbs, such as 'get' or 'list', or '*' for all. */
  readonly verbs: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
  /** URL paths that are not API objects, such as '/healthz'. */
  readonly nonResourceURLs?: readonly string[];
}

export interface AggregationRule {
  readonly clusterRoleSelectors?: readonly LabelSelector[];
}

/** Grants a role to subjects within one namespace. */
export interface RoleBinding extends NamespacedObject {
  readonly subjects?: readonly Subject[];
  readonly roleRef: RoleRef;
}

/** Grants a ClusterRole to subjects across the whole cluster. */
export interface ClusterRoleBinding extends ApiObject {
  readonly subjects?: readonly Subject[];
  readonly roleRef: RoleRef;
}

export interface Subject {
  readonly kind: string;
  readonly apiGroup?: string;
  readonly name: string;
  readonly namespace?: string;
}

export interface RoleRef {
  readonly apiGroup: string;
  readonly kind: string;
  readonly name: string;
}

const GROUP = 'rbac.authorization.k8s.io/v1';
export const clusterrolebindings = defineResource<ClusterRoleBinding>(
  GROUP, 'ClusterRoleBinding', { namespaced: false },
);
export const clusterroles = defineResource<ClusterRole>(
  GROUP, 'ClusterRole', { namespaced: false },
);
export const rolebindings = defineResource<RoleBinding>(GROUP, 'RoleBinding');
export const roles = defineResource<Role>(GROUP, 'Role');
