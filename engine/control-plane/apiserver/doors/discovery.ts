// What a client asks before it asks for anything: which groups, versions and
// kinds there are, which version this is, and whether it is well.
// Upstream: apiserver/pkg/endpoints/discovery and pkg/server/healthz. Same
// forms; only what is served is listed.

import type { HttpRequest, HttpResponse }
  from '../../../machinery/contract/component.ts';
import { versionRank } from '../../../machinery/api/custom-resources.ts';
import { apiVersionOf } from '../../../machinery/api/resource.ts';
import { SUBRESOURCE_VERBS } from './dispatch.ts';
import type { Kinds } from '../kinds/kinds.ts';
import type { Kind, Subresource } from '../kinds/kind.ts';
import { DISCOVERY_TYPE, JSON_TYPE, viewFor } from './media.ts';
import { openApi } from './openapi.ts';

const TEXT_TYPE = 'text/plain; charset=utf-8';

const VERSION = {
  major: '1',
  minor: '36',
  emulationMajor: '1',
  emulationMinor: '36',
  minCompatibilityMajor: '1',
  minCompatibilityMinor: '35',
  gitVersion: 'v1.36.2',
  gitCommit: '24e2b02af5543d7910c2bb074c7264df5a8f0467',
  gitTreeState: 'clean',
  buildDate: '2026-06-01T00:00:00Z',
  goVersion: 'go1.26.8',
  compiler: 'gc',
  platform: 'linux/amd64',
};

const VERBS = [
  'create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update',
  'watch',
];

/** What nobody may do to objects whose definition is being deleted. */
const WRITES = /^(create|patch|update)$/;

/** In the order in which the server offers them. */
const GROUPS = [
  'apps', 'events.k8s.io', 'authentication.k8s.io', 'authorization.k8s.io',
  'autoscaling', 'batch', 'networking.k8s.io', 'policy',
  'rbac.authorization.k8s.io', 'storage.k8s.io', 'apiextensions.k8s.io',
  'scheduling.k8s.io', 'coordination.k8s.io', 'node.k8s.io',
  'discovery.k8s.io', 'metrics.k8s.io',
];

/** Those of custom resources come last. */
function groupsOf(kinds: Kinds): readonly string[] {
  const custom = kinds.all.filter(({ resource }) => resource.isCustom)
    .map(({ resource }) => resource.group).sort();
  return [...new Set([...GROUPS, ...custom])]
    .filter((name) => versionsOf(kinds, name).length > 0);
}

const CHECKS = [
  'ping', 'log', 'etcd', 'etcd-readiness', 'informer-sync',
  'poststarthook/start-system-namespaces-controller',
  'poststarthook/scheduling/bootstrap-system-priority-classes', 'shutdown',
];

/** The answer if the path is one of these. */
export function discover(
  kinds: Kinds,
  request: HttpRequest,
  path: string,
  isVerbose: boolean,
): HttpResponse | undefined {
  if (request.method !== 'GET') return undefined;
  const health = /^\/(healthz|livez|readyz)$/.exec(path)?.[1];
  if (health !== undefined) return healthy(health, isVerbose);
  if (path === '/') return json({ paths: paths(kinds) });
  if (path === '/version') return json(VERSION);
  const types = openApi(kinds, path);
  if (types !== undefined) return json(types);
  const parts = path.split('/').filter((part) => part !== '');
  const [root, first, second, ...rest] = parts;
  if (rest.length > 0) return undefined;
  if (root === 'api' && second === undefined) {
    return first === undefined ? coreVersions(kinds, request)
      : resources(kinds, '', first);
  }
  if (root !== 'apis') return undefined;
  if (first === undefined) return groups(kinds, request);
  return second === undefined ? group(kinds, first)
    : resources(kinds, first, second);
}

function healthy(name: string, isVerbose: boolean): HttpResponse {
  const headers = { 'Content-Type': TEXT_TYPE };
  if (!isVerbose) return { code: 200, headers, body: 'ok' };
  const lines = CHECKS.map((check) => `[+]${check} ok\n`).join('');
  return { code: 200, headers, body: `${lines}${name} check passed\n` };
}

function paths(kinds: Kinds): readonly string[] {
  const versions = groupsOf(kinds).flatMap((name) =>
    [name, ...versionsOf(kinds, name)].map((each) => `/apis/${each}`));
  return [
    '/api', '/api/v1', '/apis', '/apis/', ...versions, '/healthz', '/livez',
    '/readyz', '/version',
  ].sort();
}

function coreVersions(kinds: Kinds, request: HttpRequest): HttpResponse {
  if (viewFor(request) === 'discovery') return aggregated(kinds, ['']);
  return json({
    kind: 'APIVersions',
    versions: ['v1'],
    serverAddressByClientCIDRs: [
      { clientCIDR: '0.0.0.0/0', serverAddress: '10.0.0.1:6443' },
    ],
  });
}

function groups(kinds: Kinds, request: HttpRequest): HttpResponse {
  const names = groupsOf(kinds);
  if (viewFor(request) === 'discovery') return aggregated(kinds, names);
  return json({
    kind: 'APIGroupList',
    apiVersion: 'v1',
    groups: names.map((name) => groupOf(kinds, name)),
  });
}

function group(kinds: Kinds, name: string): HttpResponse | undefined {
  if (!groupsOf(kinds).includes(name)) return undefined;
  return json({ kind: 'APIGroup', apiVersion: 'v1', ...groupOf(kinds, name) });
}

function groupOf(kinds: Kinds, name: string): object {
  const versions = versionsOf(kinds, name).map((groupVersion) => ({
    groupVersion, version: groupVersion.split('/')[1],
  }));
  return { name, versions, preferredVersion: versions[0] };
}

function versionsOf(kinds: Kinds, name: string): readonly string[] {
  const all = kinds.all.filter(({ resource }) => resource.group === name)
    .map(({ resource }) => apiVersionOf(resource));
  return [...new Set(all)].sort((a, b) => versionRank(a) - versionRank(b));
}

function kindsOf(
  kinds: Kinds,
  name: string,
  version: string,
): readonly Kind[] {
  return kinds.all.filter(({ resource }) => resource.group === name
    && resource.version === version);
}

function resources(
  kinds: Kinds,
  name: string,
  version: string,
): HttpResponse | undefined {
  const found = kindsOf(kinds, name, version);
  if (found.length === 0) return undefined;
  const rows = found.flatMap((kind) => [resourceRow(kind),
    ...kind.subresources.map((each) => subresourceRow(kind, each))]);
  return json({
    kind: 'APIResourceList',
    ...(name !== '' && { apiVersion: 'v1' }),
    groupVersion: name === '' ? version : `${name}/${version}`,
    resources: rows,
  });
}

function resourceRow(kind: Kind): object {
  const {
    resource, singular, namespaced, shortNames, categories,
  } = kind.resource;
  return {
    name: resource,
    singularName: singular,
    namespaced,
    kind: kind.resource.kind,
    verbs: verbsOf(kind),
    ...(shortNames.length > 0 && { shortNames }),
    ...(categories && { categories }),
  };
}

function verbsOf(kind: Kind): readonly string[] {
  const { isDeletedSingly, answer, custom, server } = kind;
  if (server !== undefined) return ['get', 'list'];
  if (answer !== undefined) return ['create'];
  if (custom?.isTerminating) return VERBS.filter((verb) => !WRITES.test(verb));
  return isDeletedSingly
    ? VERBS.filter((verb) => verb !== 'deletecollection') : VERBS;
}

function subresourceRow({ resource }: Kind, name: Subresource): object {
  const [kind, group] = FOREIGN[name] ?? [resource.kind];
  return {
    name: `${resource.resource}/${name}`,
    singularName: '',
    namespaced: resource.namespaced,
    ...(group && { group, version: 'v1' }),
    kind,
    verbs: SUBRESOURCE_VERBS[name],
  };
}

/** Subresources that are objects of another kind, and its group where that
 *  is another one. */
const FOREIGN: Readonly<Partial<Record<Subresource, [string, string?]>>> = {
  binding: ['Binding'],
  eviction: ['Eviction', 'policy'],
  exec: ['PodExecOptions'],
  portforward: ['PodPortForwardOptions'],
  scale: ['Scale', 'autoscaling'],
  token: ['TokenRequest', 'authentication.k8s.io'],
};

function aggregated(kinds: Kinds, names: readonly string[]): HttpResponse {
  const items = names.map((name) => ({
    metadata: name === '' ? {} : { name },
    versions: versionsOf(kinds, name).map((groupVersion) => {
      const version = groupVersion.split('/').at(-1)!;
      return {
        version,
        resources: kindsOf(kinds, name, version).map(aggregatedRow),
        freshness: 'Current',
      };
    }),
  }));
  return {
    code: 200,
    headers: { 'Content-Type': DISCOVERY_TYPE },
    body: {
      kind: 'APIGroupDiscoveryList',
      apiVersion: 'apidiscovery.k8s.io/v2',
      metadata: {},
      items,
    },
  };
}

function aggregatedRow(kind: Kind): object {
  const {
    resource, singular, namespaced, shortNames, categories,
  } = kind.resource;
  return {
    resource,
    responseKind: typeOf(kind),
    scope: namespaced ? 'Namespaced' : 'Cluster',
    singularResource: singular,
    verbs: verbsOf(kind),
    ...(shortNames.length > 0 && { shortNames }),
    ...(categories && { categories }),
    ...(kind.subresources.length > 0 && {
      subresources: kind.subresources.map((name) => {
        const [own, group = ''] = FOREIGN[name] ?? [kind.resource.kind];
        const version = group === '' ? '' : 'v1';
        return {
          subresource: name,
          responseKind: { group, version, kind: own },
          verbs: SUBRESOURCE_VERBS[name],
        };
      }),
    }),
  };
}

/** Only of custom resources is the group said, too. */
function typeOf({ resource }: Kind): object {
  const { group, version, kind } = resource;
  return resource.isCustom
    ? { group, version, kind } : { group: '', version: '', kind };
}

function json(body: object): HttpResponse {
  return { code: 200, headers: { 'Content-Type': JSON_TYPE }, body };
}
