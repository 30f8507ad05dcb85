// Decides whether an RBAC PolicyRule allows an action.
// Upstream: pkg/apis/rbac/v1/evaluation_helpers.go.

import type { PolicyRule } from '../../../machinery/api/rbacv1.ts';
import type { Action } from '../kinds/authorizer-interface.ts';

export function allows(rule: PolicyRule, action: Action): boolean {
  const { verbs, apiGroups = [], resourceNames = [], nonResourceURLs = [] } =
    rule;
  const { verb, group, name, path } = action;
  if (!isIn(verbs, verb)) return false;
  if (path !== undefined) {
    return nonResourceURLs.some((url) => url === '*' || url === path
      || (url.endsWith('*') && path.startsWith(url.slice(0, -1))));
  }
  return isIn(apiGroups, group) && isAbout(rule, action)
    && (resourceNames.length === 0 || resourceNames.includes(name));
}

function isIn(words: readonly string[], word: string): boolean {
  return words.includes('*') || words.includes(word);
}

/** Whether the rule covers the action's resource. '*' matches everything, and
 *  '*' followed by a subresource matches that subresource of any resource. */
function isAbout(
  { resources = [] }: PolicyRule,
  { resource, subresource }: Action,
): boolean {
  const whole = subresource === '' ? resource : `${resource}/${subresource}`;
  return isIn(resources, whole)
    || (subresource !== '' && resources.includes(`*/${subresource}`));
}
