// Discovers resource types that are not built into kubectl. Discovery runs only
// when a command names an unknown type.
// Upstream: client-go/discovery and restmapper, which run discovery up front
// and cache the result on disk.

import type { Process } from '../kernel/process.ts';
import { apiVersionOf, resourceOfKind } from '../machinery/api/resource.ts';
import type { CustomResource } from './arguments.ts';
import { UnknownType } from './errors.ts';
import type { Invocation } from './invocation.ts';
import { refusalIn } from './read-objects.ts';

const ACCEPT =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

interface Discovery {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources: readonly {
        readonly resource: string;
        readonly responseKind: { readonly kind: string };
        readonly scope: string;
        readonly singularResource: string;
        readonly shortNames?: readonly string[];
        readonly categories?: readonly string[];
      }[];
    }[];
  }[];
}

/** Fetches the custom resource types in lookup order, preferred version
 *  first. */
function* customResources(
  { client }: Pick<Invocation, 'client'>,
): Process<readonly CustomResource[]> {
  const { code, body } = yield* client.request({
    method: 'GET', path: '/apis', headers: { Accept: ACCEPT },
  });
  if (code >= 400) throw refusalIn(code, body);
  const all = (body as Discovery).items.flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, resources }) => resources.map((row) => ({
      group: metadata.name ?? '',
      version,
      resource: row.resource,
      kind: row.responseKind.kind,
      singular: row.singularResource,
      shortNames: row.shortNames ?? [],
      namespaced: row.scope === 'Namespaced',
      isCustom: true as const,
      categories: row.categories ?? [],
    }))));
  return all.filter((resource) =>
    resourceOfKind(apiVersionOf(resource), resource.kind) === undefined);
}

/** Runs a command. If it names an unknown type, runs discovery and retries
 *  once. */
export function* runKnowing(
  run: (invocation: Invocation) => Process<number>,
  invocation: Invocation,
): Process<number> {
  try {
    return yield* run(invocation);
  } catch (error) {
    if (!(error instanceof UnknownType)) throw error;
  }
  const custom = yield* customResources(invocation);
  const args = { ...invocation.args, custom };
  return yield* run({ ...invocation, args });
}
