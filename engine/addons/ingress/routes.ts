// Merges the rules of all Ingresses into one routing table, which finds the
// rule for a request's host and path.
// Upstream: the server and location blocks that ingress-nginx writes into
// nginx.conf. Unlike upstream, ImplementationSpecific is treated as Prefix, and
// regular expressions use JavaScript syntax. An invalid expression matches
// nothing.

import type { HTTPIngressPath, Ingress, IngressBackend }
  from '../../machinery/api/ingress.ts';
import { keyOf } from '../../machinery/api/key.ts';
import { wildcardOf } from '../../machinery/contract/ingress-names.ts';
import type { IngressMatch } from '../../machinery/packets/ingress-hop.ts';
import { annotationOf, byAge } from './options.ts';

export interface Route {
  readonly ingress: Ingress;
  readonly match: IngressMatch;
  /** The compiled path, if the path type is 'regex'. */
  readonly pattern?: RegExp;
}

/** The rules for one host, like an nginx server block. */
export interface Server {
  /** The host as written in the rules, or '' for the catch-all server. */
  readonly host: string;
  /** Ingresses that have a rule for the host, the oldest first. */
  readonly ingresses: readonly Ingress[];
  /** Routes in the order in which they are tried; a default backend is last. */
  readonly routes: readonly Route[];
}

export class RouteTable {
  readonly #servers = new Map<string, Server>();

  constructor(ingresses: readonly Ingress[]) {
    const all = ingresses.toSorted(byAge);
    const byHost = new Map<string, Set<Ingress>>([['', new Set()]]);
    for (const ingress of all) {
      for (const { host = '' } of ingress.spec.rules ?? []) {
        byHost.set(host, (byHost.get(host) ?? new Set<Ingress>()).add(ingress));
      }
    }
    // When choosing the default backend for unknown hosts, prefer Ingresses
    // that have no rules.
    const bare = all.filter(({ spec }) => !spec.rules?.length);
    for (const [host, found] of byHost) {
      const own = [...found];
      const fallback = (host === '' ? [...bare, ...all] : own)
        .flatMap((each) => routeTo(each, host, each.spec.defaultBackend));
      const routes = [...pathRoutes(host, own), ...fallback.slice(0, 1)];
      this.#servers.set(host, { host, ingresses: own, routes });
    }
  }

  /** Selects the server by exact name, then by wildcard, then the catch-all. If
   *  that server has no matching path, no other server is tried. */
  serverFor(name: string): Server {
    return this.#servers.get(name) ?? this.#servers.get(wildcardOf(name))
      ?? this.#servers.get('')!;
  }
}

/** Finds the route for a request path, which may include a query string. */
export function routeFor({ routes }: Server, asked: string): Route | undefined {
  const path = plainPath(asked);
  return routes.find(({ match, pattern }) => {
    switch (match.pathType) {
      case undefined: return true;
      case 'Exact': return path === match.path;
      case 'Prefix': return `${path}/`.startsWith(`${trimmed(match.path)}/`);
      case 'regex': return pattern?.test(path) ?? false;
    }
  });
}

/** Returns the path to request from the backend. `rewrite-target` replaces the
 *  whole path, with $1 to $9 standing for the rule's capture groups. The query
 *  string is preserved. */
export function rewritten({ ingress, match, pattern }: Route, asked: string):
string {
  const target = annotationOf(ingress, 'rewrite-target');
  if (!target || !pattern || target === match.path) return asked;
  const groups = pattern.exec(plainPath(asked)) ?? [];
  const path = target.replace(/\$([1-9])/g,
    (_, place: string) => groups[Number(place)] ?? '') || '/';
  const [, query] = /\?(.*)/s.exec(asked) ?? [];
  return query ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path;
}

/** Sorts a host's paths: longest first, then Exact before Prefix. Ties keep
 *  their order, so the oldest Ingress wins. */
function pathRoutes(host: string, own: readonly Ingress[]): readonly Route[] {
  // If any Ingress sets `rewrite-target` or `use-regex`, all of the host's
  // paths become regular expressions.
  const isRegex = own.some((each) => annotationOf(each, 'rewrite-target')
    || annotationOf(each, 'use-regex') === 'true');
  const routes = own.flatMap((ingress) => (ingress.spec.rules ?? [])
    .filter((rule) => (rule.host ?? '') === host)
    .flatMap(({ http }) => http?.paths ?? [])
    .flatMap((path) => routeTo(ingress, host, path.backend)
      .map((route) => withPath(route, path, isRegex))));
  return routes.sort((a, b) => rankOf(b.match) - rankOf(a.match));
}

function rankOf({ path = '', pathType }: IngressMatch): number {
  if (pathType === 'Prefix') return trimmed(path).length;
  return path.length + (pathType === 'Exact' ? 0.5 : 0);
}

/** Returns one route, or none if the backend is not a Service. */
function routeTo(
  ingress: Ingress,
  host: string,
  { service }: IngressBackend = {},
): readonly Route[] {
  if (service === undefined) return [];
  return [{ ingress, match: {
    ingress: keyOf(ingress), host,
    service: `${ingress.metadata.namespace}/${service.name}`,
    port: service.port?.name || (service.port?.number ?? 0),
  } }];
}

function withPath(
  { ingress, match }: Route,
  { path: given, pathType: type }: HTTPIngressPath,
  isRegex: boolean,
): Route {
  const path = given || '/';
  const pathType = isRegex ? 'regex' : type === 'Exact' ? type : 'Prefix';
  const pattern = isRegex ? patternOf(path) : undefined;
  return {
    ingress, match: { ...match, path, pathType }, ...pattern && { pattern },
  };
}

function patternOf(path: string): RegExp | undefined {
  try {
    return new RegExp(`^${path}`, 'i');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return undefined;
  }
}

function trimmed(path = ''): string {
  return path.replace(/\/$/, '');
}

/** Normalizes a path as nginx does before matching: drops the query string,
 *  decodes ASCII percent escapes, and resolves '.', '..' and repeated
 *  slashes. */
function plainPath(asked: string): string {
  const parts = asked.replace(/\?.*/s, '').replace(/%([0-7][\da-f])/gi,
    (_, code: string) => String.fromCharCode(parseInt(code, 16))).split('/');
  const kept: string[] = [];
  for (const part of parts) {
    if (part === '..') kept.pop();
    else if (part !== '' && part !== '.') kept.push(part);
  }
  const isFolder = /^\.{0,2}$/.test(parts.at(-1)!);
  return ['', ...kept, ...isFolder ? [''] : []].join('/');
}
