// Checks whether one set of RBAC rules covers another.
// Upstream: component-helpers/auth/rbac/validation/policy_comparator.go. The
// behavior matches kubectl's.

import type { PolicyRule } from '../../machinery/api/rbacv1.ts';

/** Returns the permissions that `servant` grants and `owner` does not, split
 *  into rules with one verb and one resource each. */
export function uncovered(
  owner: readonly PolicyRule[],
  servant: readonly PolicyRule[],
): readonly PolicyRule[] {
  return servant.flatMap(smallest)
    .filter((small) => !owner.some((rule) => covers(rule, small)));
}

function smallest(rule: PolicyRule): readonly PolicyRule[] {
  const {
    verbs, apiGroups = [], resources = [], resourceNames = [],
    nonResourceURLs = [],
  } = rule;
  const names = resourceNames.length === 0
    ? [{}] : resourceNames.map((name) => ({ resourceNames: [name] }));
  return [
    ...apiGroups.flatMap((group) => resources.flatMap((resource) =>
      verbs.flatMap((verb) => names.map((name) => ({
        verbs: [verb], apiGroups: [group], resources: [resource], ...name,
      }))))),
    ...nonResourceURLs.flatMap((url) =>
      verbs.map((verb) => ({ verbs: [verb], nonResourceURLs: [url] }))),
  ];
}

/** Whether `rule` covers `small`, which has at most one value in each field. */
function covers(rule: PolicyRule, small: PolicyRule): boolean {
  const has = (
    field: keyof PolicyRule,
    isLike?: (own: string, asked: string) => boolean,
  ): boolean => (small[field] ?? []).every((asked) =>
    (rule[field] ?? []).some((own) =>
      own === asked || isLike?.(own, asked) === true
        || (own === '*' && field !== 'resourceNames')));
  const areAllNamed = (rule.resourceNames ?? []).length === 0;
  return has('verbs') && has('apiGroups')
    && has('resources', (own, asked) =>
      asked.includes('/') && own === `*/${asked.split('/')[1]}`)
    && has('nonResourceURLs', (own, asked) =>
      own.endsWith('*') && asked.startsWith(own.replace(/\*+$/, '')))
    && (areAllNamed || (small.resourceNames !== undefined
      && has('resourceNames')));
}
