// The RoleBinding and ClusterRoleBinding kinds, which grant a role to subjects.
// Upstream: pkg/registry/rbac/{rolebinding,clusterrolebinding},
// pkg/apis/rbac/{v1,validation} and printRoleBinding.

import { dnsSubdomain } from '../../../machinery/api/names.ts';
import type { ClusterRoleBinding, RoleBinding, RoleRef, Subject }
  from '../../../machinery/api/rbacv1.ts';
import { clusterrolebindings, rolebindings }
  from '../../../machinery/api/resource.ts';
import { age, columns } from '../printing/index.ts';
import type { Printer } from '../printing/index.ts';
import { immutable } from '../validation/checks.ts';
import { pathSegment } from '../validation/names.ts';
import type { Place } from '../validation/place.ts';
import { defineKind } from './kind.ts';

type Binding = RoleBinding | ClusterRoleBinding;

const GROUP = 'rbac.authorization.k8s.io';

const printer: Printer<Binding> = {
  columns: columns(
    'Name', 'Role', 'Age', 'Users+', 'Groups+', 'ServiceAccounts+',
  ),
  cells({ metadata, roleRef, subjects = [] }, now) {
    const named = (kind: string): string => subjects
      .filter((each) => each.kind === kind)
      .map(({ namespace, name }) =>
        (kind === 'ServiceAccount' ? `${namespace}/${name}` : name))
      .join(', ');
    return [
      metadata.name,
      `${roleRef.kind}/${roleRef.name}`,
      age(metadata.creationTimestamp, now),
      named('User'),
      named('Group'),
      named('ServiceAccount'),
    ];
  },
};

export const roleBinding = defineKind<RoleBinding>({
  resource: rolebindings,
  structs: `
RoleBinding: metadata !ObjectMeta, subjects []Subject, roleRef !RoleRef
Subject: kind !string, apiGroup string, name !string, namespace string
RoleRef: apiGroup !string, kind !string, name !string
`,
  defaulting: {
    fields: {
      Subject: ({ kind }: Subject) =>
        ({ apiGroup: kind === 'ServiceAccount' ? undefined : GROUP }),
    },
    finishes: { RoleRef: withGroup },
  },
  validation: {
    name: pathSegment,
    isMetaRepeated: true,
    body: (binding, at) => checkBinding(binding, at, ['ClusterRole', 'Role']),
    update: checkRoleKept,
  },
  printer,
});

export const clusterRoleBinding = defineKind<ClusterRoleBinding>({
  resource: clusterrolebindings,
  structs: `
ClusterRoleBinding: metadata !ObjectMeta, subjects []Subject, roleRef !RoleRef
`,
  validation: {
    name: pathSegment,
    isMetaRepeated: true,
    body: (binding, at) => checkBinding(binding, at, ['ClusterRole']),
    update: checkRoleKept,
  },
  printer,
});

function withGroup(filled: RoleRef): RoleRef {
  return filled.apiGroup === '' ? { ...filled, apiGroup: GROUP } : filled;
}

function checkBinding(
  { kind, roleRef, subjects }: Binding,
  at: Place,
  kinds: readonly string[],
): void {
  const place = at.at('roleRef');
  place.at('apiGroup').oneOf(roleRef.apiGroup, [GROUP]);
  place.at('kind').oneOf(roleRef.kind, kinds);
  if (roleRef.name === '') place.at('name').required();
  else place.at('name').name(roleRef.name, pathSegment);
  // In a RoleBinding, a ServiceAccount subject may omit its namespace, which
  // defaults to the binding's.
  const isNamespaced = kind === 'RoleBinding';
  at.at('subjects').each(subjects, (subject, place) =>
    checkSubject(subject, place, isNamespaced));
}

function checkSubject(
  { kind, apiGroup = '', name, namespace = '' }: Subject,
  at: Place,
  isNamespaced: boolean,
): void {
  if (name === '') at.at('name').required();
  if (kind === 'ServiceAccount') {
    if (name !== '') at.at('name').name(name, dnsSubdomain);
    at.at('apiGroup').oneOf(apiGroup, ['']);
    if (!isNamespaced && namespace === '') at.at('namespace').required();
  } else if (kind === 'User' || kind === 'Group') {
    at.at('apiGroup').oneOf(apiGroup, [GROUP]);
  } else at.at('kind').notSupported(kind, ['ServiceAccount', 'User', 'Group']);
}

function checkRoleKept(object: Binding, old: Binding, at: Place): void {
  immutable(object.roleRef, old.roleRef, at.at('roleRef'));
}
