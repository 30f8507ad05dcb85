// Proxies requests for aggregated kinds, such as metrics, to the component that
// serves them.
// Upstream: kube-aggregator, which uses an APIService for each aggregated API
// group. In this simulator, the kinds are built in, and only reads are proxied.

import type { Process } from '../../../kernel/process.ts';
import { ApiError, isApiError } from '../../../machinery/api/errors.ts';
import { groupResource } from '../../../machinery/api/resource.ts';
import { methodNotAllowed } from '../refusals.ts';
import type { Registry, Target } from './registry.ts';

export function* forward(
  { network }: Registry,
  { kind: { resource, server }, verb, namespace, name, options }: Target,
): Process<unknown> {
  if (verb !== 'get' && verb !== 'list') throw methodNotAllowed();
  const { labelSelector } = options;
  try {
    const answer = yield* network.call(server!, {
      metrics: resource.resource,
      ...(namespace && { namespace }),
      ...(verb === 'get' && { name }),
      ...(labelSelector && { labelSelector }),
    });
    return verb === 'get' ? answer : {
      kind: `${resource.kind}List`, apiVersion: 'metrics.k8s.io/v1beta1',
      ...answer as object,
    };
  } catch (error) {
    const isGone = isApiError(error)
      && ['ServiceUnavailable', 'Timeout'].includes(error.reason);
    if (!isGone) throw error;
    throw new ApiError('ServiceUnavailable', 'the server is currently unable '
      + `to handle the request (get ${groupResource(resource)})`, {
      details: { group: resource.group, kind: resource.resource },
    });
  }
}
