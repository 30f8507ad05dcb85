// The default ClusterRoles and ClusterRoleBindings of every cluster.
// Upstream: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go and
// pkg/registry/rbac/rest. This version covers only the simulated kinds. It
// omits the roles of the cluster's own components, because they bypass RBAC.
// The API server creates the roles on the first request that is about RBAC or
// carries credentials. A cluster that never uses RBAC therefore sees no extra
// writes.

import type { Process } from '../../../kernel/process.ts';
import type { PolicyRule } from '../../../machinery/api/rbacv1.ts';
import { clusterrolebindings, clusterroles }
  from '../../../machinery/api/resource.ts';
import { ensure } from '../bootstrap.ts';
import type { Registry } from '../verbs/registry.ts';
import { MASTERS } from './authorizer.ts';

/** Shorthand for a PolicyRule: verbs, API group and resources, or verbs and
 *  non-resource URLs. Lists are separated by spaces. */
type RuleText = readonly [verbs: string, group: string, resources: string]
  | readonly [verbs: string, paths: string];

const READ = 'get list watch';
const WRITE = 'create delete deletecollection patch update';
const ALL = 'create delete deletecollection get list patch update watch';
const APPS = 'daemonsets deployments deployments/scale replicasets '
  + 'replicasets/scale statefulsets statefulsets/scale';
const RBAC = 'rbac.authorization.k8s.io';
const INFO = '/healthz /livez /readyz /version /version/';

const VIEW: readonly RuleText[] = [
  [READ, '', 'configmaps endpoints persistentvolumeclaims '
    + 'persistentvolumeclaims/status pods replicationcontrollers '
    + 'replicationcontrollers/scale serviceaccounts services '
    + 'services/status'],
  [READ, '', 'bindings events limitranges namespaces/status pods/log '
    + 'pods/status replicationcontrollers/status resourcequotas '
    + 'resourcequotas/status'],
  [READ, '', 'namespaces'],
  [READ, 'discovery.k8s.io', 'endpointslices'],
  [READ, 'apps', `controllerrevisions ${APPS} daemonsets/status `
    + 'deployments/status replicasets/status statefulsets/status'],
  [READ, 'autoscaling', 'horizontalpodautoscalers '
    + 'horizontalpodautoscalers/status'],
  [READ, 'batch', 'cronjobs cronjobs/status jobs jobs/status'],
  [READ, 'policy', 'poddisruptionbudgets poddisruptionbudgets/status'],
  [READ, 'networking.k8s.io', 'ingresses ingresses/status networkpolicies'],
  [READ, 'metrics.k8s.io', 'nodes pods'],
];
const EDIT: readonly RuleText[] = [
  [READ, '', 'pods/attach pods/exec pods/portforward pods/proxy secrets '
    + 'services/proxy'],
  ['impersonate', '', 'serviceaccounts'],
  [WRITE, '', 'pods pods/attach pods/exec pods/portforward pods/proxy'],
  ['create', '', 'pods/eviction'],
  [WRITE, '', 'configmaps events persistentvolumeclaims '
    + 'replicationcontrollers replicationcontrollers/scale secrets '
    + 'serviceaccounts services services/proxy'],
  ['create', '', 'serviceaccounts/token'],
  [WRITE, 'apps', APPS],
  [WRITE, 'autoscaling', 'horizontalpodautoscalers'],
  [WRITE, 'batch', 'cronjobs jobs'],
  [WRITE, 'policy', 'poddisruptionbudgets'],
  [WRITE, 'networking.k8s.io', 'ingresses networkpolicies'],
  [ALL, 'coordination.k8s.io', 'leases'],
];
const ADMIN: readonly RuleText[] = [
  ['create', 'authorization.k8s.io', 'localsubjectaccessreviews'],
  [ALL, RBAC, 'rolebindings roles'],
];

interface RoleText {
  readonly rules: readonly RuleText[];
  /** If set, the role includes the rules of all ClusterRoles that have the
   *  label `aggregate-to-<value>`. */
  readonly gathers?: string;
  /** If set, the role gets the label `aggregate-to-<value>`, which adds its
   *  rules to the ClusterRole of that name. */
  readonly into?: string;
}

const ROLES: Readonly<Record<string, RoleText>> = {
  admin: { gathers: 'admin', rules: [...ADMIN, ...EDIT, ...VIEW] },
  'cluster-admin': { rules: [['*', '*', '*'], ['*', '*']] },
  edit: { gathers: 'edit', into: 'admin', rules: [...EDIT, ...VIEW] },
  'system:aggregate-to-admin': { into: 'admin', rules: ADMIN },
  'system:aggregate-to-edit': { into: 'edit', rules: EDIT },
  'system:aggregate-to-view': { into: 'view', rules: VIEW },
  'system:basic-user': { rules: [
    ['create', 'authorization.k8s.io',
      'selfsubjectaccessreviews selfsubjectrulesreviews'],
    ['create', 'authentication.k8s.io', 'selfsubjectreviews'],
  ] },
  'system:discovery': { rules: [
    ['get', `/api /api/* /apis /apis/* /openapi /openapi/* ${INFO}`],
  ] },
  'system:public-info-viewer': { rules: [['get', INFO]] },
  view: { gathers: 'view', into: 'edit', rules: VIEW },
};

const AUTHENTICATED = 'system:authenticated';
/** Maps each ClusterRole to the groups that are bound to it in a new
 *  cluster. */
const GIVEN: Readonly<Record<string, readonly string[]>> = {
  'cluster-admin': [MASTERS],
  'system:basic-user': [AUTHENTICATED],
  'system:discovery': [AUTHENTICATED],
  'system:public-info-viewer': [AUTHENTICATED, 'system:unauthenticated'],
};

/** API servers that have created their bootstrap roles. */
const ready = new WeakSet<Registry>();

export function hasRoles(registry: Registry): boolean {
  return ready.has(registry);
}

/** Creates the default roles and bindings if needed, and waits until the API
 *  server's caches contain them. */
export function* ensureRoles(registry: Registry): Process {
  if (ready.has(registry)) return;
  for (const [name, role] of Object.entries(ROLES)) {
    const { into, gathers, rules } = role;
    const labels = {
      'kubernetes.io/bootstrapping': 'rbac-defaults',
      ...(into && aggregation(into)),
    };
    yield* ensure(registry, clusterroles, {
      metadata: { name, labels },
      rules: rules.map(ruleOf),
      ...(gathers && { aggregationRule: {
        clusterRoleSelectors: [{ matchLabels: aggregation(gathers) }],
      } }),
    });
  }
  for (const [name, groups] of Object.entries(GIVEN)) {
    const labels = { 'kubernetes.io/bootstrapping': 'rbac-defaults' };
    yield* ensure(registry, clusterrolebindings, {
      metadata: { name, labels },
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name },
      subjects: groups.map((group) =>
        ({ kind: 'Group', apiGroup: RBAC, name: group })),
    });
  }
  ready.add(registry);
  const { revision } = yield* registry.store.range('/registry/');
  yield* registry.caches.reached(revision);
}

function aggregation(name: string): Record<string, string> {
  return { [`${RBAC}/aggregate-to-${name}`]: 'true' };
}

function ruleOf(text: RuleText): PolicyRule {
  const [verbs, first, resources] = text;
  if (resources === undefined) {
    return { verbs: verbs.split(' '), nonResourceURLs: first.split(' ') };
  }
  return {
    verbs: verbs.split(' '), apiGroups: [first],
    resources: resources.split(' '),
  };
}
