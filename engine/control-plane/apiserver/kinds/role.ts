// The Role and ClusterRole kinds, which list RBAC permissions.
// Upstream: pkg/registry/rbac/{role,clusterrole} and pkg/apis/rbac/validation.
// The behavior matches upstream's, except that there is no escalation check:
// users can grant permissions that they do not hold.

import type { ClusterRole, PolicyRule, Role }
  from '../../../machinery/api/rbacv1.ts';
import { clusterroles, roles } from '../../../machinery/api/resource.ts';
import { pathSegment } from '../validation/names.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';

export const role = defineKind<Role>({
  resource: roles,
  structs: `
Role: metadata !ObjectMeta, rules ![]PolicyRule
PolicyRule: verbs ![]string, apiGroups []string, resources []string,
  resourceNames []string, nonResourceURLs []string
`,
  validation: {
    name: pathSegment,
    isMetaRepeated: true,
    body: ({ rules }, at) => at.at('rules').each(rules, (rule, place) =>
      checkRule(rule, place, true)),
  },
});

export const clusterRole = defineKind<ClusterRole>({
  resource: clusterroles,
  structs: `
ClusterRole: metadata !ObjectMeta, rules ![]PolicyRule,
  aggregationRule *AggregationRule
AggregationRule: clusterRoleSelectors []LabelSelector
`,
  validation: {
    name: pathSegment,
    isMetaRepeated: true,
    body: ({ rules }, at) => at.at('rules').each(rules, (rule, place) =>
      checkRule(rule, place, false)),
  },
});

/** Checks that a rule names either resources or non-resource URLs. A namespaced
 *  Role may name only resources. */
function checkRule(
  rule: Partial<PolicyRule>,
  at: Place,
  isNamespaced: boolean,
): void {
  const { verbs = [], nonResourceURLs = [] } = rule;
  const { apiGroups = [], resources = [] } = rule;
  if (verbs.length === 0) {
    at.at('verbs').required('verbs must contain at least one value');
  }
  if (nonResourceURLs.length > 0) {
    const place = at.at('nonResourceURLs');
    if (isNamespaced) {
      place.invalid(nonResourceURLs,
        'namespaced rules cannot apply to non-resource URLs');
    }
    if (apiGroups.length > 0 || resources.length > 0) {
      place.invalid(nonResourceURLs, 'rules cannot apply to both regular '
        + 'resources and non-resource URLs');
    }
    return;
  }
  if (apiGroups.length === 0) {
    at.at('apiGroups')
      .required('resource rules must supply at least one api group');
  }
  if (resources.length === 0) {
    at.at('resources')
      .required('resource rules must supply at least one resource');
  }
}
