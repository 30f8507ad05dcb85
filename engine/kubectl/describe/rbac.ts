// `kubectl describe` output for roles and role bindings. Rules are split by
// resource, and rules that differ only in their verbs are merged.
// Upstream: pkg/describe and pkg/util/rbac. The lines and their order match
// kubectl's.

import type * as rbacv1 from '../../machinery/api/rbacv1.ts';
import type { Describer } from './describer.ts';
import { bracketed, writeLabels } from './format-values.ts';

type AnyRole = rbacv1.Role | rbacv1.ClusterRole;
type AnyBinding = rbacv1.RoleBinding | rbacv1.ClusterRoleBinding;

interface Right {
  readonly group: string;
  readonly resource: string;
  readonly urls: readonly string[];
  readonly names: readonly string[];
  readonly verbs: string[];
}

export const role: Describer<AnyRole> = {
  hasNoEvents: true,
  write(sheet, object) {
    sheet.field('Name', object.metadata.name);
    writeLabels(sheet, object);
    sheet.line(0, 'PolicyRule:');
    sheet.table(1,
      ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs'],
      rightsIn(object.rules ?? []).map((right) => [whatText(right),
        ...[right.urls, right.names, right.verbs].map(bracketed)]));
  },
};

function rightsIn(rules: readonly rbacv1.PolicyRule[]): readonly Right[] {
  const rights = new Map<string, Right>();
  const urls: Right[] = [];
  for (const rule of rules) {
    for (const url of rule.nonResourceURLs ?? []) {
      urls.push(...rule.verbs.map((verb) =>
        ({ group: '', resource: '', urls: [url], names: [], verbs: [verb] })));
    }
    for (const right of resourcesIn(rule)) {
      const key = JSON.stringify(right);
      const known = rights.get(key) ?? { ...right, urls: [], verbs: [] };
      known.verbs.push(...rule.verbs
        .filter((verb) => !known.verbs.includes(verb)));
      rights.set(key, known);
    }
  }
  return [...urls, ...rights.values()]
    .sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

function resourcesIn(
  { apiGroups = [], resources = [], resourceNames = [] }: rbacv1.PolicyRule,
): readonly Pick<Right, 'group' | 'resource' | 'names'>[] {
  const each = resourceNames.length === 0 ? [[]]
    : resourceNames.map((name) => [name]);
  return apiGroups.flatMap((group) => resources.flatMap((resource) =>
    each.map((names) => ({ group, resource, names }))));
}

/** Returns the sort key. Upstream sorts rules by their Go string form, which
 *  starts with the verbs. */
function order({ verbs, group, resource, names, urls }: Right): string {
  return [verbs, [group], [resource], names, urls].map(bracketed).join();
}

/** Formats a rule's resource, such as 'deployments.apps/scale'. */
function whatText({ resource, group }: Right): string {
  const [name = '', ...rest] = resource.split('/');
  return [group === '' ? name : `${name}.${group}`, ...rest].join('/');
}

export const roleBinding: Describer<AnyBinding> = {
  hasNoEvents: true,
  write(sheet, object) {
    const { metadata: { name }, roleRef, subjects = [] } = object;
    sheet.field('Name', name);
    writeLabels(sheet, object);
    sheet.line(0, 'Role:');
    sheet.field('Kind', roleRef.kind, 1);
    sheet.field('Name', roleRef.name, 1);
    sheet.line(0, 'Subjects:');
    sheet.table(1, ['Kind', 'Name', 'Namespace'], subjects.map((subject) =>
      [subject.kind, subject.name, subject.namespace ?? '']));
  },
};
