// The RBAC authorizer. A user has the permissions of every role that is bound
// to the user or to one of the user's groups.
// Upstream: plugin/pkg/auth/authorizer/rbac/rbac.go,
// pkg/registry/rbac/validation/rule.go and the
// clusterrole-aggregation-controller. Unlike upstream, the rules of an
// aggregated ClusterRole are computed on demand and are not written to the
// object.

import type { UserInfo } from '../../../machinery/api/authenticationv1.ts';
import type {
  ClusterRole, ClusterRoleBinding, PolicyRule, Role, RoleBinding, RoleRef,
  Subject,
} from '../../../machinery/api/rbacv1.ts';
import { clusterrolebindings, clusterroles, groupResource, rolebindings, roles }
  from '../../../machinery/api/resource.ts';
import { matches } from '../../../machinery/api/selectors.ts';
import type { AdmissionReads } from '../admission/index.ts';
import type { Action, Decision, Rights }
  from '../kinds/authorizer-interface.ts';
import { allows } from './rbac-rules.ts';

/** The group whose members bypass RBAC and may do everything. */
export const MASTERS = 'system:masters';

type Binding = RoleBinding | ClusterRoleBinding;

export function decide(
  reads: AdmissionReads,
  user: UserInfo,
  action: Action,
): Decision {
  if (user.groups?.includes(MASTERS)) return { isAllowed: true, reason: '' };
  const problems: string[] = [];
  for (const given of givenTo(reads, user, action.namespace)) {
    if (typeof given.rules === 'string') problems.push(given.rules);
    else if (given.rules.some((rule) => allows(rule, action))) {
      return { isAllowed: true, reason: `RBAC: allowed by ${textOf(given)}` };
    }
  }
  return { isAllowed: false, reason: problemsText(problems) };
}

export function rightsOf(
  reads: AdmissionReads,
  user: UserInfo,
  namespace: string,
): Rights {
  const rules: PolicyRule[] = [];
  const problems: string[] = [];
  for (const given of givenTo(reads, user, namespace)) {
    if (typeof given.rules === 'string') problems.push(given.rules);
    else rules.push(...given.rules);
  }
  return { rules, problems };
}

interface Given {
  readonly binding: Binding;
  readonly subject: Subject;
  /** The rules of the bound role, or an error message if the role is
   *  missing. */
  readonly rules: readonly PolicyRule[] | string;
}

/** Yields the rules of each binding that names the user: first
 *  ClusterRoleBindings, then the RoleBindings of the namespace. */
function* givenTo(
  reads: AdmissionReads,
  user: UserInfo,
  namespace: string,
): Generator<Given> {
  const bindings = [
    ...reads.list(clusterrolebindings),
    ...namespace === '' ? [] : reads.list(rolebindings, namespace),
  ] as unknown as readonly Binding[];
  for (const binding of bindings) {
    const own = binding.metadata.namespace ?? '';
    const subject = binding.subjects?.find((each) => isMeant(user, each, own));
    if (subject === undefined) continue;
    yield { binding, subject, rules: rulesOf(reads, binding.roleRef, own) };
  }
}

function isMeant(
  { username, groups = [] }: UserInfo,
  { kind, name, namespace }: Subject,
  own: string,
): boolean {
  switch (kind) {
    case 'User': return name === username;
    case 'Group': return groups.includes(name);
    default: return username
      === `system:serviceaccount:${namespace || own}:${name}`;
  }
}

function rulesOf(
  reads: AdmissionReads,
  { kind, name }: RoleRef,
  namespace: string,
): readonly PolicyRule[] | string {
  const [resource, key] = kind === 'Role'
    ? [roles, `${namespace}/${name}`] as const : [clusterroles, name] as const;
  const role = reads.get(resource, key) as Role | ClusterRole | undefined;
  if (role === undefined) {
    return `${groupResource({ ...resource, resource: resource.singular })} "${
      name}" not found`;
  }
  return kind === 'Role' ? role.rules ?? [] : aggregated(reads, role, []);
}

/** Returns the rules of a ClusterRole or, if it has an aggregationRule, the
 *  rules of the ClusterRoles that its selectors match. */
function aggregated(
  reads: AdmissionReads,
  role: ClusterRole,
  above: readonly string[],
): readonly PolicyRule[] {
  const { aggregationRule, rules = [], metadata: { name } } = role;
  if (aggregationRule === undefined) return rules;
  const { clusterRoleSelectors = [] } = aggregationRule;
  const path = [...above, name];
  return (reads.list(clusterroles) as readonly ClusterRole[])
    .filter((other) => !path.includes(other.metadata.name)
      && clusterRoleSelectors.some((selector) => matches(selector, other)))
    .flatMap((other) => aggregated(reads, other, path));
}

function textOf({ binding, subject }: Given): string {
  const { kind, metadata: { name, namespace }, roleRef } = binding;
  const own = namespace === undefined ? name : `${name}/${namespace}`;
  const who = subject.kind === 'ServiceAccount'
    ? `${subject.name}/${subject.namespace || namespace}` : subject.name;
  return `${kind} "${own}" of ${roleRef.kind} "${roleRef.name}" to ${
    subject.kind} "${who}"`;
}

function problemsText(problems: readonly string[]): string {
  const [first, ...others] = new Set(problems);
  if (first === undefined) return '';
  return others.length === 0
    ? `RBAC: ${first}` : `RBAC: [${[first, ...others].join(', ')}]`;
}
